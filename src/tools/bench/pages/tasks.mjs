// Measures how long an action keeps the main thread busy.

export const PHONE = { width: 360, height: 740 };
/** The CPU throttling that stands for a slow phone. */
export const SLOWDOWN = 4;
/** How long a page may put off work after an action, in milliseconds. */
const AFTERMATH = 1_000;

/** Opens a page of the book, and waits until it has loaded everything. */
export async function open(page, url) {
  await page.goto(url);
  await page.waitForSelector("html[data-ready]");
  await page.waitForNetworkIdle();
}

/** Waits for the next paint, and then until no run is being simulated. */
export async function settle(page) {
  const paint = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  await page.evaluate(paint);
  if (!(await page.$(".lab-mount [aria-busy=true]"))) return;

  await page.waitForSelector(".lab-mount [aria-busy=true]", { hidden: true });
  await page.evaluate(paint);
}

/** Returns the main thread's time for `action` and what follows it, in milliseconds. */
export async function busyTime(page, action) {
  const busy = async () => (await page.metrics()).TaskDuration * 1000;
  await settle(page);
  const before = await busy();
  await action();
  await settle(page);
  return (await busy()) - before;
}

/** Makes `longestTask` work in the pages that are opened from now on. */
export function recordTasks(page) {
  return page.evaluateOnNewDocument(() => {
    window.longTasks = [];
    new PerformanceObserver((list) => window.longTasks.push(...list.getEntries())).observe({
      type: "longtask",
    });
  });
}

/**
 * Returns the result of `measure`, with the CPU throttled. Turning throttling on can itself stall
 * the page for a second, so put a whole series of measurements in one call.
 */
export async function throttled(page, measure) {
  await page.emulateCPUThrottling(SLOWDOWN);
  await new Promise((done) => setTimeout(done, AFTERMATH));
  const result = await measure();
  await page.emulateCPUThrottling(null);
  return result;
}

/**
 * Returns the longest task of `action`, in milliseconds. The browser reports no task under 50 ms,
 * so the result is then zero.
 */
export async function longestTask(page, action) {
  await settle(page);
  await page.evaluate(() => (window.longTasks = []));
  await action();
  await settle(page);
  await new Promise((done) => setTimeout(done, AFTERMATH));
  await settle(page);
  return page.evaluate(() => Math.max(0, ...window.longTasks.map((task) => task.duration)));
}

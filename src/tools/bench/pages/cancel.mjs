// Measures how soon the page repaints when a large batch is canceled on a slow device.
import { withPage } from "./browser.mjs";
import { spread } from "./figures.mjs";
import { open, SLOWDOWN } from "./tasks.mjs";

/** How long the batch runs before it's canceled, in milliseconds. */
const RUNNING = 3_000;

/** Runs in the page. Resolves to the milliseconds from the next press until "Canceled" is painted. */
function timeCancel() {
  window.canceledAfter = new Promise((done) => {
    const look = (pressed) => {
      if (document.querySelector("[data-phase=running]"))
        return requestAnimationFrame(() => look(pressed));
      requestAnimationFrame(() => setTimeout(() => done(performance.now() - pressed)));
    };
    addEventListener("click", ({ timeStamp }) => look(timeStamp), { once: true });
  });
}

async function cancelSweep(page, address) {
  await page.setViewport({ width: 1280, height: 800 });
  await open(page, `${address}lab/quorum/`);
  await page.locator("[aria-controls=analyze-panel]").click();
  await page.locator(".batch-panel > summary").click();
  await page.waitForSelector("[data-set=seeds]");
  await page.select("[data-set=seeds]", "10000");
  await page.select("[data-set=sweep]", "read-delay");

  await page.emulateCPUThrottling(SLOWDOWN);
  await page.click("[data-command=start-runs]");
  const { x, y } = await (await page.$("[data-command=cancel-runs]")).clickablePoint();
  await page.evaluate(timeCancel);
  await new Promise((done) => setTimeout(done, RUNNING));
  await page.mouse.click(x, y);

  const time = await page.evaluate(() => window.canceledAfter);
  if (!(await page.$("[data-phase=cancelled]"))) throw new Error("the batch ended before Cancel");
  return time;
}

/** Returns the times for a sweep of 10,000 quorum runs at each value. */
export async function cancel(tools, address) {
  const times = [];
  for (let run = 0; run < tools.runs; run += 1)
    times.push(await withPage(tools, (page) => cancelSweep(page, address)));
  return { times, ...spread(times) };
}

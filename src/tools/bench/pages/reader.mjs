// Measures user-visible load times in Chromium over the DevTools protocol.
import { IDLE, openUntilIdle, withPage } from "./browser.mjs";
import { spread } from "./figures.mjs";
import { PHONE, SLOWDOWN } from "./tasks.mjs";

const LAPTOP = { width: 1280, height: 800 };
/** Lighthouse's "Slow 4G" preset. Throughput is in bytes per second and latency in milliseconds. */
const NETWORK = {
  offline: false,
  downloadThroughput: 1_600_000 / 8,
  uploadThroughput: 750_000 / 8,
  latency: 150,
};
const PROCESSOR = { rate: SLOWDOWN };
/** How long the pointer hovers over a link before clicking, in milliseconds. */
const HOVER = 200;
/** Selects the next-chapter link on each of the three sites. */
const NEXT =
  ".chapter-nav .after a, a.nav-chapters.next, a.mobile-nav-chapters.next, .pager-link.next";

/** Returns the size in bytes of the document and its render-blocking resources. */
export function untilReadable(tools, url) {
  return withPage(tools, async (page) => {
    await page.setViewport(LAPTOP);
    await page.goto(url);
    return page.evaluate(() => {
      const sum = (entries) => entries.reduce((bytes, entry) => bytes + entry.encodedBodySize, 0);
      const blocking = performance
        .getEntriesByType("resource")
        .filter((entry) => entry.renderBlockingStatus === "blocking");
      const html = sum(performance.getEntriesByType("navigation"));
      return { html, blocking: sum(blocking), files: blocking.length, bytes: html + sum(blocking) };
    });
  });
}

/** Measures the milliseconds from clicking the next-chapter link until its heading is painted. */
export async function nextChapter(tools, target, title) {
  const times = [];
  for (let run = 0; run < tools.runs; run += 1)
    times.push(await withPage(tools, (page) => follow(page, target, title)));
  return { hover: HOVER, times, ...spread(times) };
}

/** Measures the milliseconds from jumping to the first unloaded figure until it is interactive. */
export async function firstFigure(tools, target) {
  const times = [];
  for (let run = 0; run < tools.runs; run += 1)
    times.push(await withPage(tools, (page) => leap(page, target)));
  return { times, ...spread(times) };
}

/** Measures the milliseconds and bytes from opening a page, with nothing cached, until its lab responds to a slider. */
export async function firstSlider(tools, url) {
  const runs = [];
  for (let run = 0; run < tools.runs; run += 1)
    runs.push(await withPage(tools, (page) => openCold(page, url)));
  const times = runs.map(({ time }) => time);
  const standIns = runs.flatMap(({ standIn }) => standIn ?? []);
  return {
    bytes: Math.max(...runs.map(({ bytes }) => bytes)),
    times,
    ...spread(times),
    standIn: standIns.length ? spread(standIns) : null,
  };
}

async function openCold(page, url) {
  await page.setViewport(PHONE);
  await slowDown(page);
  await page.evaluateOnNewDocument(() => {
    window.labReady = new Promise((done) =>
      new MutationObserver(() => {
        if (!document.querySelector(".lab-mount[data-ready]")) return;
        const entries = performance.getEntries().filter((entry) => entry.transferSize);
        done({
          time: performance.now(),
          standIn: performance.getEntriesByName("stand-in-ready")[0]?.startTime,
          bytes: entries.reduce((sum, entry) => sum + entry.transferSize, 0),
        });
      }).observe(document, { subtree: true, attributeFilter: ["data-ready"] }),
    );
  });
  await page.goto(url, { waitUntil: "domcontentloaded" });
  return page.evaluate(() => {
    document.querySelector(".lab-mount").scrollIntoView({ behavior: "instant", block: "nearest" });
    return window.labReady;
  });
}

async function leap(page, target) {
  await page.setViewport(PHONE);
  await openUntilIdle(page, target);
  await slowDown(page);
  return page.evaluate(
    () =>
      new Promise((done) => {
        // A figure near the top has already loaded with the page.
        const place = document.querySelector(".lab-mount:not([data-ready])");
        const begun = performance.now();
        new MutationObserver(() => done(performance.now() - begun)).observe(place, {
          attributeFilter: ["data-ready"],
        });
        place.scrollIntoView({ behavior: "instant" });
      }),
  );
}

async function slowDown(page) {
  const devtools = await page.createCDPSession();
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", NETWORK);
  await devtools.send("Emulation.setCPUThrottlingRate", PROCESSOR);
}

async function follow(page, target, title) {
  await page.setViewport(LAPTOP);
  await slowDown(page);
  await page.evaluateOnNewDocument(timeHeading, title);
  // Simulate a reader at the end of the chapter, with all its resources loaded.
  await openUntilIdle(page, target);
  const links = await page.$$(NEXT);
  const seen = await Promise.all(links.map((link) => link.isVisible()));
  const link = links[seen.indexOf(true)];
  if (!link) throw new Error(`${target.url}: no visible link matches ${NEXT}`);

  await link.scrollIntoView();
  await page.waitForNetworkIdle({ idleTime: IDLE });
  await link.hover();
  await new Promise((resolve) => setTimeout(resolve, HOVER));
  await page.mouse.down();
  await page.mouse.up();
  const painted = await page.waitForFunction(() => window.paintedAfter, { polling: 200 });
  return painted.jsonValue();
}

/** Runs in each document. Sets `paintedAfter` once the heading `title` is visible after a click. */
function timeHeading(title) {
  const now = (time) => performance.timeOrigin + time;
  const remember = (event) => sessionStorage.setItem("clicked", now(event.timeStamp));
  addEventListener("click", remember, { capture: true });
  const inView = (heading) => {
    const { top, bottom } = heading.getBoundingClientRect();
    return heading.textContent.includes(title) && bottom > 0 && top < innerHeight;
  };
  const look = () => {
    const clicked = Number(sessionStorage.getItem("clicked"));
    if (!clicked || ![...document.querySelectorAll("h1")].some(inView))
      return requestAnimationFrame(look);
    // A message posted before a frame is painted is delivered after the paint.
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => (window.paintedAfter = now(performance.now()) - clicked);
    port2.postMessage(null);
  };
  requestAnimationFrame(look);
}

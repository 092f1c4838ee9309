// Opens pages in Chromium, and defines when a page has finished loading.
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--disable-background-networking",
  "--disable-component-update",
];
/** How long a page must be quiet to count as idle, in milliseconds. */
export const IDLE = 5_000;
/** How long to wait for anything before failing, in milliseconds. */
export const TIMEOUT = 120_000;

/** Imports a module from Lighthouse's install directory, which this script can't resolve. */
export function installed(home, name) {
  const { resolve } = createRequire(join(home, "node_modules/lighthouse/package.json"));
  return import(pathToFileURL(resolve(name)));
}

/** Calls `measure` with a page in a fresh browser, and returns its result. */
export async function withPage({ home, chromium }, measure) {
  const { default: puppeteer } = await installed(home, "puppeteer-core");
  const browser = await puppeteer.launch({
    executablePath: chromium,
    args: FLAGS,
    defaultViewport: null,
  });

  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(TIMEOUT);
    // Requests that a service worker makes are neither throttled nor counted.
    await page.evaluateOnNewDocument(() => delete Navigator.prototype.serviceWorker);
    await page.evaluateOnNewDocument(markProgress);
    return await measure(page);
  } finally {
    await browser.close();
  }
}

/** Opens a page, and waits until the network is idle. Throws if the book is still loading. */
export async function openUntilIdle(page, { site, url }) {
  await page.goto(url);
  await page.waitForNetworkIdle({ idleTime: IDLE });

  const marks = await page.evaluate(() =>
    performance.getEntriesByType("mark").map(({ name }) => name),
  );
  requireWasm({ site, url }, marks);
}

/** Throws if the names of a run's timing marks show that the book's WebAssembly wasn't running. */
export function requireWasm({ site, url }, marks) {
  const last = marks.findLast((name) => name.startsWith("wasm-"));
  if (site === "book" && last !== "wasm-ready") {
    throw new Error(
      `${url}: the run ended before the WebAssembly loaded. ` +
        "Check that the page works, and run this again on an idle machine.",
    );
  }
}

/** Runs in each document. Marks whether the page, and each lab that it has asked for, is ready. */
function markProgress() {
  const mark = () => {
    const pending = document.querySelector(
      "html:not([data-ready]), .lab-mount[data-wanted]:not([data-ready])",
    );
    performance.mark(pending ? "wasm-pending" : "wasm-ready");
  };
  new MutationObserver(mark).observe(document, {
    subtree: true,
    attributeFilter: ["data-ready", "data-wanted"],
  });
}

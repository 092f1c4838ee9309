// Runs Lighthouse with its default mobile settings: a phone viewport, simulated slow 4G, and 4x CPU
// throttling.
import { IDLE, TIMEOUT, installed, requireWasm, withPage } from "./browser.mjs";
import { spread } from "./figures.mjs";

/** By default, Lighthouse stops after one quiet second, and misses whatever a page defers. */
const SETTINGS = {
  logLevel: "silent",
  pauseAfterFcpMs: IDLE,
  pauseAfterLoadMs: IDLE,
  networkQuietThresholdMs: IDLE,
  cpuQuietThresholdMs: IDLE,
  maxWaitForLoad: TIMEOUT,
};
const TIMES = {
  fcp: "first-contentful-paint",
  lcp: "largest-contentful-paint",
  tbt: "total-blocking-time",
  cls: "cumulative-layout-shift",
  speed_index: "speed-index",
  bytes: "total-byte-weight",
};

/** Returns the medians over all runs, each in a fresh browser, and the last run's audit results. */
export async function lighthouse(tools, target) {
  const figures = [];
  let last;
  for (let run = 0; run < tools.runs; run += 1) {
    last = await auditUntilIdle(tools, target);
    figures.push(figuresOf(last));
  }

  const names = Object.keys(figures[0]);
  const found = Object.fromEntries(
    names.map((name) => [name, spread(figures.map((run) => run[name]))]),
  );
  return { figures: found, transferred: transferred(last), failed: failed(last) };
}

/** Returns the result of one run. Throws if the run ended before the page finished loading. */
async function auditUntilIdle(tools, target) {
  const { url } = target;
  const { default: audit } = await installed(tools.home, "./core/index.js");
  const { lhr, artifacts } = await withPage(tools, (page) => audit(url, SETTINGS, undefined, page));
  if (lhr.runtimeError) throw new Error(`${url}: ${lhr.runtimeError.message}`);

  const timedOut = artifacts.LighthouseRunWarnings.some(({ i18nId }) =>
    i18nId?.endsWith("warningTimeout"),
  );
  if (timedOut) throw new Error(`${url}: the page wasn't idle after ${TIMEOUT} ms`);

  // Lighthouse counts the network as quiet with up to two requests in flight.
  const unfinished = lhr.audits["network-requests"].details.items.find(({ finished }) => !finished);
  if (unfinished) throw new Error(`${url}: the run ended while ${unfinished.url} was loading`);

  // These marks come from the trace, so they exclude whatever happened after the measurement.
  const marks = lhr.audits["user-timings"].details.items
    .toSorted((a, b) => a.startTime - b.startTime)
    .map(({ name }) => name);
  requireWasm(target, marks);
  return lhr;
}

function figuresOf({ categories, audits }) {
  const scores = Object.values(categories).map(({ id, score }) => [id, Math.round(score * 100)]);
  const times = Object.entries(TIMES).map(([name, id]) => [name, audits[id].numericValue]);
  return Object.fromEntries([...scores, ...times]);
}

/** Returns the bytes transferred per resource type, including response headers. */
function transferred({ audits }) {
  const kinds = {};
  for (const { resourceType, transferSize } of audits["network-requests"].details.items) {
    kinds[resourceType] = (kinds[resourceType] ?? 0) + transferSize;
  }
  return kinds;
}

/** Returns the failed accessibility, best practices, and SEO audits, with the offending elements. */
function failed({ categories, audits }) {
  const list = [];
  for (const { id: category, auditRefs } of Object.values(categories)) {
    if (category === "performance") continue;
    for (const { id, weight } of auditRefs) {
      const { score, title, details } = audits[id];
      if (!weight || score === null || score >= 1) continue;
      const where = (item) =>
        item.node?.selector ?? item.source?.url ?? item.source ?? item.url ?? "";
      const what = (item) => item.node?.snippet ?? item.description ?? item.value ?? "";
      list.push({
        category,
        id,
        title,
        at: (details?.items ?? []).map((item) => `${where(item)} ${what(item)}`.trim()),
      });
    }
  }
  return list;
}

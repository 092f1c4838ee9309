// Service worker that caches the whole book for offline reading.
//
// Each worker corresponds to one release, whose files are listed below. The browser installs a new
// release's worker alongside the active one, and installation fetches every file that isn't cached
// yet. If any file is missing, installation fails and the active release is unaffected. A new release
// activates when the reader accepts it or when no page of the old release is open.
//
// Files are cached by name and content hash. Releases therefore share unchanged files and can't
// overwrite each other's files, and an interrupted download resumes where it stopped.
"use strict";

// Filled in by the prerenderer (offline.rs).
const EDITION = "/* edition */";
// [name, hash, bytes]. A name that is empty or ends with a slash is that directory's index page.
const FILES = [/* files */];
// [name, hash, cached bytes, pages]. A bundle packs many small pages into one download.
const BUNDLES = [/* bundles */];
// The printable page, which isn't cached.
const PAPER = "/* paper */";

// The book's root URL, such as `https://host/a/b/`. File names are relative to it.
const ROOT = self.registration.scope;
// The origin may also serve other copies of the book, or unrelated sites.
const STORE = `happens-before ${ROOT}`;
// The cache key for a JSON list of the client IDs that were open when this release activated.
const BEFORE = `${ROOT}?before`;
// The maximum number of concurrent fetches, which leaves bandwidth for the page itself.
const AT_ONCE = 4;

const ALL = [...FILES, ...BUNDLES];
const BYTES = ALL.reduce((sum, [, , bytes]) => sum + bytes, 0);
// Maps each name to the hash it is cached under. Pages in a bundle use the bundle's hash.
const HASHES = new Map(ALL.map(([name, hash]) => [name, hash]));
for (const [, hash, , pages] of BUNDLES) for (const page of pages) HASHES.set(page, hash);

const keyOf = (name, hash) => `${ROOT}${name}?${hash}`;

// ---- Installation (all or nothing)

// Whether another release is active while this one installs.
let isNew = false;

addEventListener("install", event => {
  isNew = Boolean(self.registration.active);
  event.waitUntil(keep());
});

// Fetches all uncached files. The lock prevents concurrent cleanup.
const keep = () => navigator.locks.request(STORE, async () => {
  const store = await caches.open(STORE);
  const added = [];
  let coming = await missing(store);
  await report("going", coming);
  try {
    await inParallel(coming.slice(), async file => {
      await (file.length > 3 ? keepBundle(store, file, added) : keepFile(store, file, added));
      coming = coming.filter(other => other !== file);
      await report("going", coming);
    });
    // The browser may have evicted entries in the meantime.
    coming = await missing(store);
    if (coming.length > 0) throw new Failure("room", coming[0][0]);
  } catch (failure) {
    const why = failure instanceof Failure ? failure
      : new Failure(failure.name === "QuotaExceededError" ? "room" : "network", "");
    // Free the space if storage is full. Otherwise keep the files for the next attempt.
    if (why.kind === "room") for (const key of added) await store.delete(key);
    await report("failed", coming, `${why.kind} ${why.file}`);
    throw failure;
  }
  await report("whole", coming);
});

class Failure extends Error {
  constructor(kind, file) {
    super(`${kind}: ${file}`);
    Object.assign(this, { kind, file });
  }
}

async function missing(store) {
  const kept = new Set((await store.keys()).map(request => request.url));
  const isKept = ([name, hash, , pages = [name]]) => pages.every(page => kept.has(keyOf(page, hash)));
  return ALL.filter(file => !isKept(file));
}

async function keepFile(store, [name, hash], added) {
  const { answer, bytes } = await fetchExactly(name, hash);
  const key = keyOf(name, hash);
  added.push(key);
  await store.put(key, new Response(bytes, { headers: headersOf(answer) }));
}

// Caches each page in a bundle, using the bundle's response headers.
async function keepBundle(store, [name, hash], added) {
  const { answer, bytes } = await fetchExactly(name, hash);
  const headers = headersOf(answer);
  headers.set("content-type", "text/html; charset=utf-8");
  // Content shared by all pages is stored once, under the empty key.
  const { "": same, ...pages } = JSON.parse(new TextDecoder().decode(bytes));
  for (const [page, text] of Object.entries(pages)) {
    const key = keyOf(page, hash);
    added.push(key);
    await store.put(key, new Response(text.replace("\0", () => same), { headers }));
  }
}

// Fetches a file and verifies its hash, since a URL may serve an older or newer version during a
// deployment. Tries the HTTP cache first, which has whatever the page just loaded, and goes to the
// server only on a mismatch.
async function fetchExactly(name, hash) {
  let answer;
  for (const cache of ["default", "reload"]) {
    answer = await fetch(ROOT + name, { cache, priority: "low" }).catch(() => {
      throw new Failure("network", name);
    });
    if (!answer.ok) continue;
    const bytes = await answer.arrayBuffer().catch(() => {
      throw new Failure("network", name);
    });
    if (await hashOf(bytes) === hash) return { answer, bytes };
  }
  throw new Failure(answer.ok ? "other" : "missing", name);
}

async function hashOf(bytes) {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return Array.from(digest, byte => byte.toString(16).padStart(2, "0")).join("").slice(0, 16);
}

// Returns the response headers, minus those that only describe the transfer.
function headersOf(answer) {
  const headers = new Headers(answer.headers);
  for (const name of ["content-encoding", "content-length", "vary"]) headers.delete(name);
  return headers;
}

// Runs `work` on each item with limited concurrency. After a failure, starts no new work and waits for
// the work in progress.
async function inParallel(list, work) {
  const next = async () => {
    while (list.length > 0) {
      await work(list.shift()).catch(failure => {
        list.length = 0;
        throw failure;
      });
    }
  };
  const ends = await Promise.allSettled(Array.from({ length: AT_ONCE }, next));
  const failed = ends.find(end => end.status === "rejected");
  if (failed) throw failed.reason;
}

// ---- Activation

addEventListener("activate", event => event.waitUntil(begin()));

async function begin() {
  isNew = false;
  const store = await caches.open(STORE);
  const open = (await pages()).map(page => page.id);
  await store.put(BEFORE, new Response(JSON.stringify(open)));
  // Take control of the page on a first visit without a reload.
  await clients.claim();
  await clearUp();
}

// Deletes files from other releases. Does nothing while a page from before activation is open, since
// it may still request its own release's files, or while another release is installing or waiting,
// since it would lose its files.
const clearUp = () => navigator.locks.request(STORE, { ifAvailable: true }, async lock => {
  if (!lock || self.registration.installing || self.registration.waiting) return;
  const store = await caches.open(STORE);
  const before = await store.match(BEFORE);
  if (!before) return;
  const open = new Set((await pages()).map(page => page.id));
  if ((await before.json()).some(id => open.has(id))) return;
  const own = new Set([...HASHES].map(([name, hash]) => keyOf(name, hash)));
  for (const request of await store.keys()) if (!own.has(request.url)) await store.delete(request);
});

// ---- Request handling

addEventListener("fetch", event => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(ROOT)) return;
  event.respondWith(answerTo(request));
  if (request.mode === "navigate") event.waitUntil(clearUp());
});

async function answerTo(request) {
  const isPage = request.mode === "navigate";
  const address = new URL(request.url);
  const name = (address.origin + address.pathname).slice(ROOT.length);
  // Redirect like a web server would, since a page's relative URLs require the trailing slash.
  const folder = name.endsWith("index.html") ? name.slice(0, -"index.html".length) : `${name}/`;
  if (isPage && !HASHES.has(name) && HASHES.has(folder)) {
    return Response.redirect(ROOT + folder + address.search);
  }
  const kept = await find(name, isPage).catch(() => undefined);
  if (kept) return kept;
  try {
    return await fetch(request);
  } catch (lost) {
    const page = isPage && await find("404.html", true);
    if (!page) throw lost;
    return withoutNetwork(page, folder.startsWith(PAPER));
  }
}

// Offline, there is no way to tell whether the page exists. Reuses `404.html` and its list of links
// with a different message.
async function withoutNetwork(page, isForPaper) {
  const why = isForPaper
    ? "The printable page isn’t saved for offline use because it duplicates the other pages. Reconnect to open it."
    : "You’re offline, and this page isn’t in your saved copy.";
  const text = (await page.text())
    .replace("Not found", "Offline")
    .replace(/<h1>.*?<\/p>/s, `<h1>This page isn’t available offline</h1><p>${why}</p>`);
  return new Response(text, { status: 503, statusText: "Offline", headers: page.headers });
}

// Pages always come from this release. An unknown file may be requested by a page from the previous
// release that is still open. Its name contains a hash, so any cached match is correct.
async function find(name, isPage) {
  const store = await caches.open(STORE);
  const hash = HASHES.get(name);
  if (hash !== undefined) return store.match(keyOf(name, hash));
  return isPage ? undefined : store.match(ROOT + name, { ignoreSearch: true });
}

// ---- Messaging

const ORDERS = {
  // The reader accepted the new release.
  "take over": () => self.skipWaiting(),
  // Refetch any files that the browser evicted.
  "keep": () => keep(),
  // A page requested the cache status.
  "report": async () => {
    const coming = await missing(await caches.open(STORE));
    await report(coming.length > 0 ? "partial" : "whole", coming);
    await clearUp();
  },
};

addEventListener("message", event => {
  if (Object.hasOwn(ORDERS, event.data)) event.waitUntil(ORDERS[event.data]().catch(() => {}));
});

// Sends a status line to every open page. Parsed by src/kit/site/offline/report.rs.
async function report(state, coming, why = "") {
  const bytes = coming.reduce((sum, [, , bytes]) => sum - bytes, BYTES);
  const line = [isNew ? "new" : "own", state, EDITION, ALL.length - coming.length, ALL.length, bytes, BYTES, why];
  for (const page of await pages()) page.postMessage(line.join(" ").trim());
}

// Returns the book's open pages, from any release.
async function pages() {
  const all = await clients.matchAll({ includeUncontrolled: true, type: "window" });
  return all.filter(page => page.url.startsWith(ROOT));
}

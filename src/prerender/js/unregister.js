// Replaces the service worker in dev builds. Deletes anything a release cached at this URL,
// unregisters itself, and reloads the open pages.
"use strict";

addEventListener("install", () => self.skipWaiting());
addEventListener("activate", event => event.waitUntil(leave()));

async function leave() {
  await caches.delete(`happens-before ${self.registration.scope}`);
  const pages = await clients.matchAll({ type: "window" });
  await self.registration.unregister();
  for (const page of pages) page.navigate(page.url);
}

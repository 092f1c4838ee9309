// A cached page can name bundles that a later release deleted. Replaces the cached copy, and reloads
// if it was stale. A page that was itself reloaded shows a notice instead, so this can't loop.
async function onStartupError(error, bundle) {
  if (document.documentElement.dataset.unsupported) throw error;
  const refresh = url => fetch(url, { cache: "reload" }).then(response => response.ok && response.text()).catch(() => {});
  const [page] = await Promise.all([location.href, "sw.js"].map(refresh));
  const visit = performance.getEntriesByType("navigation")[0];
  if (page && !page.includes(bundle) && visit && visit.type !== "reload") return location.reload();
  const textContent = "The interactive parts of this page didn’t load. Check your connection and reload the page.";
  document.body.prepend(Object.assign(document.createElement("p"), { className: "unsupported", role: "alert", textContent }));
  throw error;
}

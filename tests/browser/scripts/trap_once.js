// Skips the lab's chunks until the page is reloaded, so that the first call into one traps.
if (performance.getEntriesByType("navigation")[0]?.type !== "reload") {
  const instantiate = WebAssembly.instantiate;
  WebAssembly.instantiate = async (bytes, imports) =>
    imports.__wasm_split ? {} : instantiate(bytes, imports);
}

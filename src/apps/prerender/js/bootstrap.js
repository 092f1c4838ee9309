// Starts the page bundle. A bundle, such as `page`, is a script's URL, its hash, and the hash of its WebAssembly.
async function bootstrap(page) {
  if (document.documentElement.dataset.unsupported) return;

  // Resolves to the error if the bundle fails, and otherwise stays pending.
  const start = ([src, integrity, wasmIntegrity], failureEvent) =>
    new Promise((fail) => {
      document.addEventListener(failureEvent, fail);
      requestEarly(src.replace(/js$/, "wasm"), wasmIntegrity);
      const script = document.createElement("script");
      document.body.append(Object.assign(script, { src, integrity, onerror: fail }));
    });

  const clearLoadingNotices = showLoadingNotices();
  keepEarlySliderValues();
  // Without its pictures, the slider still moves, and the lab catches up.
  standInForLab().catch(() => {});

  // On a slow connection, the lab that a page opens on would otherwise wait for code that it doesn't use. The
  // page has to handle any fragment but a lesson's step, because it may name a run.
  const lab = /^(#step=\d+)?$/.test(location.hash) && document.querySelector("$OPENING_LAB");
  if (lab) {
    lab.setAttribute("$WANTED", "");
    lab.setAttribute("$FIRST", lab.getAttribute("$ELEMENT_COUNT"));
    const labs = $LABS_META.map((name) => document.querySelector(`meta[name=${name}]`).content);
    const setRequested = (isRequested) =>
      document.documentElement.toggleAttribute("$REQUESTED", isRequested);
    setRequested(true);
    await new Promise((resolve) => {
      document.addEventListener("$FIRST_LOADED", resolve);
      // A stalled lab must not block search and navigation indefinitely.
      setTimeout(resolve, 10_000);
      start(labs, "$LABS_FAILED").then((failure) => {
        setRequested(false);
        // After the timeout, the page may be waiting for this script.
        if (failure.type === "error") document.dispatchEvent(new Event("$LABS_FAILED"));
        resolve();
      });
    });
  }
  const failure = await new Promise((resolve) => {
    start(page, "$PAGE_FAILED").then(resolve);
    // A script that the browser can't parse still fires `load`.
    addEventListener(
      "error",
      (event) =>
        event.error instanceof SyntaxError && event.filename.endsWith(page[0]) && resolve(event),
    );
  });
  clearLoadingNotices();
  await onStartupError(failure.error ?? new Error(`${page[0]} failed to load`), page[0]);
}

// Says that each lab in view is loading, which neither bundle can do until it has loaded itself.
// The bundles then update the status line. Returns a function that removes these notices.
function showLoadingNotices() {
  const lines = document.querySelectorAll(".lab-load-status");
  const observer = new IntersectionObserver((entries) => {
    for (const { target: lab, isIntersecting } of entries) {
      const isWaiting = isIntersecting && !lab.hasAttribute("$READY");
      if (isWaiting) lab.nextElementSibling.textContent ||= "$LOADING_MESSAGE";
    }
  });
  for (const line of lines) observer.observe(line.previousElementSibling);

  return () => {
    observer.disconnect();
    // A line with a button reports a failure.
    for (const line of lines) if (!line.querySelector("button")) line.textContent = "";
  };
}

// Hydration resets a slider, so one that was moved earlier is moved again once its lab is ready.
function keepEarlySliderValues() {
  // Until this is set, sliders ignore the pointer.
  document.documentElement.setAttribute("data-early-sliders", "");

  const values = new Map();
  const observer = new MutationObserver(() => {
    for (const [slider, value] of values) {
      if (!slider.closest(".lab-mount[$READY]")) continue;
      values.delete(slider);
      slider.value = value;
      slider.dispatchEvent(new Event("input", { bubbles: true }));
    }
  });

  const remember = (slider) => {
    const isMoved = slider.value !== slider.defaultValue;
    slider.parentElement.toggleAttribute("data-moved-early", isMoved);
    if (isMoved) values.set(slider, slider.value);
    else values.delete(slider);
    observer.observe(slider.closest(".lab-mount"), { attributeFilter: ["$READY"] });
  };
  const onWaitingSlider = (type, handle) => {
    const listener = ({ target }) => {
      if (target.type === "range" && target.closest(".lab-mount:not([$READY])")) handle(target);
    };
    addEventListener(type, listener, { capture: true });
  };
  onWaitingSlider("input", remember);

  // A touch that scrolls the page across a slider first changes its value.
  let valueBeforeTouch;
  onWaitingSlider("pointerdown", (slider) => (valueBeforeTouch = slider.value));
  onWaitingSlider("pointercancel", (slider) => {
    slider.value = valueBeforeTouch ?? slider.defaultValue;
    remember(slider);
  });
}

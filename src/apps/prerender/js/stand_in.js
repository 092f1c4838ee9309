// Until the home page's lab is ready, covers it with a prerendered picture of where its slider is.
async function standInForLab() {
  const file = document.querySelector("meta[name=$STOPS_META]")?.content;
  const lab = document.querySelector(".home .lab-mount:not([$READY])");
  const slider = lab?.querySelector("[type=range]");
  if (!file || !slider) return;

  const pictures = await (await fetch(file, { priority: "high" })).json();
  const cover = Object.assign(document.createElement("div"), {
    className: "$STAND_IN",
    inert: true,
  });
  const show = () => {
    if (lab.hasAttribute("$READY")) return;
    cover.innerHTML = pictures[slider.value] ?? "";
    lab.before(cover);
  };
  if (slider.value !== slider.defaultValue) show();
  for (const type of ["input", "pointercancel"]) slider.addEventListener(type, show);
  performance.mark("stand-in-ready");

  // By the next frame, the lab has drawn the value that `keepEarlySliderValues` gave it.
  const uncover = () => {
    // Otherwise, its parts would glide there from where they were at first.
    for (const transition of lab.getAnimations({ subtree: true })) transition.cancel();
    cover.remove();
  };
  const whenReady = () => cover.isConnected && requestAnimationFrame(uncover);
  new MutationObserver(whenReady).observe(lab, { attributeFilter: ["$READY"] });
}

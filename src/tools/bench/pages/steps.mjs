// Measures one step of a lab's sliders, as the lab opens and with every slider at its maximum.
import { withPage } from "./browser.mjs";
import { spread } from "./figures.mjs";
import { busyTime, longestTask, open, PHONE, recordTasks, settle, throttled } from "./tasks.mjs";

const FLAGSHIPS = ["clock-skew", "quorum", "hash-ring", "saga"];
const STEPS = 40;
const SLIDER = ".parameter:not([hidden]) > [type=range]:enabled";

async function openLab(page, address, lab) {
  await open(page, `${address}lab/${lab}/`);
  await page.waitForSelector(".lab-mount[data-ready]");
  await page.evaluate(() => {
    const scrubber = document.querySelector(".scrubber");
    if (!scrubber) return;
    scrubber.value = scrubber.max;
    scrubber.dispatchEvent(new Event("input", { bubbles: true }));
  });
}

/** Opens the list of all settings, which has each slider once, and returns its sliders. */
async function allSliders(page) {
  await page.$eval("[aria-controls=settings-panel]", (tab) => tab.click());
  await page.waitForSelector(".lab-parameters");
  await settle(page);
  return page.$$(`.lab-parameters ${SLIDER}`);
}

/** Moves a slider by a number of steps, or as far as it goes, with the event that a key sends. */
function move(slider, steps) {
  return slider.evaluate((input, steps) => {
    input.value = Number(input.value) + steps * Number(input.step);
    input.dispatchEvent(new Event("input", { bubbles: true }));
  }, steps);
}

/** Returns the median main-thread time for a step of each flagship lab's first slider. */
export function flagshipSteps(tools, address) {
  return withPage(tools, async (page) => {
    await page.setViewport(PHONE);
    const rows = [];
    for (const lab of FLAGSHIPS) {
      await openLab(page, address, lab);
      const slider = (await page.$(`.lab-main-controls ${SLIDER}`)) ?? (await allSliders(page))[0];

      const times = [];
      for (let step = 0; step < STEPS; step++)
        times.push(await busyTime(page, () => move(slider, step % 4 < 2 ? 1 : -1)));
      rows.push({ lab, step: spread(times).median });
    }
    return rows;
  });
}

/** Returns the longest task of a step down and a step back up, in milliseconds. */
function longestStep(page, slider) {
  return longestTask(page, async () => {
    await move(slider, -1);
    await settle(page);
    await move(slider, 1);
  });
}

/** Returns the name of the slowest slider, and its longest task as the median of `runs` steps. */
async function slowestSlider(page, sliders, runs) {
  let slowest = { longest: 0 };
  for (const slider of sliders) {
    // A setting can hide or disable another.
    if (!(await slider.evaluate((input, shown) => input.matches(shown), SLIDER))) continue;

    const times = [await longestStep(page, slider)];
    if (times[0] <= slowest.longest) continue;

    // The slowest of many single measurements would mostly find the machine's own pauses.
    while (times.length < runs) times.push(await longestStep(page, slider));
    const longest = spread(times).median;
    const setting = await slider.evaluate((input) => input.labels[0].textContent);
    if (longest > slowest.longest) slowest = { setting, longest };
  }
  return slowest;
}

/** Returns each lab's slowest slider, by the longest task of a step from or to its maximum. */
export function heaviestSteps(tools, address) {
  return withPage(tools, async (page) => {
    await page.setViewport(PHONE);
    await recordTasks(page);
    await open(page, `${address}labs/`);
    const paths = await page.$$eval("main a", (links) => links.map((link) => link.pathname));
    const labs = new Set(paths.flatMap((path) => path.match(/\/lab\/([^/]+)/)?.[1] ?? []));

    const rows = [];
    for (const lab of labs) {
      process.stderr.write(`Stepping each slider of ${lab}\n`);
      await openLab(page, address, lab);
      const sliders = await allSliders(page);
      for (const slider of sliders) {
        await move(slider, Number.MAX_SAFE_INTEGER);
        await settle(page);
      }

      if (!sliders.length) continue;
      const slowest = await throttled(page, () => slowestSlider(page, sliders, tools.runs));
      rows.push({ lab, ...slowest });
    }
    return rows.sort((a, b) => b.longest - a.longest);
  });
}

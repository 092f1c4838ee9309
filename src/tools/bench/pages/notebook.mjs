// Measures a chapter and the notebook's page with no highlights but one, and with 500.
import { withPage } from "./browser.mjs";
import { spread } from "./figures.mjs";
import { busyTime, longestTask, open, PHONE, recordTasks, settle, throttled } from "./tasks.mjs";

const CHAPTER = "chapter/caching/";
const COUNTS = [1, 500];
const KEYSTROKES = 20;
const SCROLL_STEPS = 30;

/** Runs in the page. Highlights `count` passages of the chapter, as a reader would. */
async function highlight(count) {
  const LENGTH = 24;
  for (const fold of document.querySelectorAll(".chapter-body details")) fold.open = true;

  const passages = [...document.querySelectorAll(".chapter-body .prose > p")]
    .flatMap((paragraph) => [...paragraph.childNodes].filter((node) => node instanceof Text))
    .flatMap((text) =>
      Array.from({ length: text.length / (LENGTH + 8) }, (_, index) => [
        text,
        index * (LENGTH + 8),
      ]),
    );
  if (passages.length < count) throw new Error(`the chapter has ${passages.length} passages`);

  for (const [text, start] of passages.slice(0, count)) {
    text.parentElement.scrollIntoView({ block: "center", behavior: "instant" });
    getSelection().setBaseAndExtent(text, start, text, start + LENGTH);
    do await new Promise(requestAnimationFrame);
    while (!document.querySelector(".highlight-offer:not([hidden])"));
    document.querySelector("[data-command=highlight]").click();
  }
}

async function scroll(page) {
  for (let step = 0; step < SCROLL_STEPS; step++) {
    await page.evaluate(() => scrollBy({ top: innerHeight / 2, behavior: "instant" }));
    await settle(page);
  }
}

/** Opens a page and a note's editor on it, and returns the costs in milliseconds. */
async function costs(page, url, editButton) {
  const opening = await throttled(page, () => longestTask(page, () => open(page, url)));
  const scrolling = (await busyTime(page, () => scroll(page))) / SCROLL_STEPS;

  await page.$eval(editButton, (button) => button.click());
  await page.waitForSelector("textarea:focus");
  const keystrokes = [];
  for (let index = 0; index < KEYSTROKES; index++)
    keystrokes.push(await busyTime(page, () => page.keyboard.press("a")));
  return { opening, scrolling, keystroke: spread(keystrokes).median };
}

/** Returns a row for each page and number of highlights. */
export async function notebook(tools, address) {
  const rows = [];
  for (const entries of COUNTS) {
    await withPage(tools, async (page) => {
      await page.setViewport(PHONE);
      await recordTasks(page);
      await open(page, address + CHAPTER);
      await page.evaluate(highlight, entries);

      const list = await costs(page, `${address}notebook/`, "[data-command=edit-entry]");
      const chapter = await costs(page, address + CHAPTER, "[data-add-note]");
      rows.push({ page: "notebook", entries, ...list }, { page: "chapter", entries, ...chapter });
    });
  }
  return rows;
}

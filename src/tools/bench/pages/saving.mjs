// Measures what a keystroke and a flashcard answer cost with a year of saved data, and with none.
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { withPage } from "./browser.mjs";
import { spread } from "./figures.mjs";
import { busyTime, open } from "./tasks.mjs";

const YEAR = new URL("../../../../tests/fixtures/year-format-1.json.gz", import.meta.url);
/** The least that gives a reader flashcards: a chapter that they have read. */
const ONE_CHAPTER = {
  book: "happens-before",
  version: 1,
  chapters: { replication: { at: 1, value: true } },
};
/** A problem on which the year has no interview. */
const INTERVIEW = "interview/?problem=online-store&minutes=45&view=new";
const KEYSTROKES = 40;
const ANSWERS = 8;
/** The most keys to press on the way to the next card that the reader grades. */
const MAX_KEYS = 100;

/** Returns the median time of `count` actions, in milliseconds. `prepare` returns each one. */
async function cost(page, count, prepare) {
  const times = [];
  for (let index = 0; index < count; index++) times.push(await busyTime(page, await prepare()));
  return spread(times).median;
}

async function keystroke(page, address) {
  await open(page, address + INTERVIEW);
  await page.click("[data-command=begin]");
  await page.waitForSelector(".mock textarea");
  await page.waitForNetworkIdle();
  await page.focus(".mock textarea");
  return cost(page, KEYSTROKES, () => () => page.keyboard.press("a"));
}

/** Times only the cards that the reader grades, since a quiz or a run has more to draw. */
async function answer(page, address) {
  await open(page, `${address}review/`);
  await page.locator("[data-command=begin]").click();

  const revealNext = async () => {
    for (let keys = 0; keys < MAX_KEYS; keys++) {
      await page.waitForSelector(".review-card, [data-command=begin]");
      await page.evaluate(() => document.querySelector("[data-command=begin]")?.click());
      if (await page.$(".grades")) return () => page.keyboard.press("3");

      const isAnswered = await page.$("[data-command=next]");
      const hasOptions = await page.$(".review-card input:enabled");
      await page.keyboard.press(hasOptions && !isAnswered ? "1" : "Enter");
      await page.waitForNetworkIdle({ idleTime: 100 });
    }
    throw new Error(`No flashcard asked for a grade within ${MAX_KEYS} keys.`);
  };
  return cost(page, ANSWERS, revealNext);
}

/** Returns the median cost of each action, in milliseconds, for each profile. */
export async function saving(tools, address) {
  const profiles = {
    empty: JSON.stringify(ONE_CHAPTER),
    year: gunzipSync(readFileSync(YEAR)).toString(),
  };
  const results = {};
  for (const [profile, text] of Object.entries(profiles)) {
    results[profile] = await withPage(tools, async (page) => {
      await page.goto(`${address}robots.txt`);
      await page.evaluate((text) => localStorage.setItem("happens-before", text), text);
      return { keystroke: await keystroke(page, address), answer: await answer(page, address) };
    });
  }
  return results;
}

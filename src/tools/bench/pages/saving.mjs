// Measures what a keystroke and a flashcard answer cost with a year of saved data, and with none.
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { withPage } from "./browser.mjs";
import { spread } from "./figures.mjs";
import { busyTime, open, settle } from "./tasks.mjs";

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
/** The most cards to pass on the way to one that the reader grades. */
const MAX_CARDS = 30;

/** Returns the median time of `count` actions, in milliseconds. `prepare` returns each one. */
async function cost(page, count, prepare) {
  const times = [];
  for (let index = 0; index < count; index++)
    times.push(await busyTime(page, await prepare(index)));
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

/** Moves on until the card is one that the reader grades. A quiz or a run has more to draw. */
async function findRecallCard(page) {
  for (let cards = 0; cards < MAX_CARDS; cards++) {
    const control = await page.waitForSelector(
      ".review-card :is([data-command=show], [data-command=dont-know]), .review-card .option input",
    );
    if (await page.$("[data-command=show]")) return;

    await control.evaluate((control) => control.click());
    await page.locator("[data-command=next]").click();
    await settle(page);
  }
  throw new Error(`None of the first ${MAX_CARDS} flashcards asked for a grade.`);
}

/** Undoes each answer before the next, so that the session never runs out of cards. */
async function answer(page, address) {
  await open(page, `${address}review/`);
  await page.locator("[data-command=begin]").click();
  await findRecallCard(page);

  return cost(page, ANSWERS, async (index) => {
    if (index > 0) await page.locator("[data-command=undo]").click();
    await page.locator("[data-command=show]").click();
    await page.waitForSelector(".grades");
    await page.waitForNetworkIdle();
    return () => page.keyboard.press("3");
  });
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
      await page.evaluateOnNewDocument((text) => {
        localStorage["happens-before"] ??= text;
      }, text);
      return { keystroke: await keystroke(page, address), answer: await answer(page, address) };
    });
  }
  return results;
}

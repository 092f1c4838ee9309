// Benchmarks the sites served by `make bench-pages`. Writes JSON to OUTPUT and a table to stderr.
//
//   node main.mjs WORK LIGHTHOUSE CHROMIUM RUNS OUTPUT PART...
//
// WORK contains the sites and a file `served` with a site, encoding, and URL on each line. LIGHTHOUSE
// is the directory where npm installed Lighthouse. Each PART is a site or a measurement to include.
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { cancel } from "./cancel.mjs";
import { lighthouse } from "./lighthouse.mjs";
import { notebook } from "./notebook.mjs";
import { firstFigure, firstSlider, nextChapter, untilReadable } from "./reader.mjs";
import { saving } from "./saving.mjs";
import { sizes } from "./sizes.mjs";
import { flagshipSteps, heaviestSteps } from "./steps.mjs";
import { table } from "./table.mjs";

const [work, home, chromium, runs, output, ...parts] = process.argv.slice(2);
const tools = { home, chromium, runs: Number(runs) };
const served = readFileSync(join(work, "served"), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split(" "));
const chapters = JSON.parse(readFileSync(join(work, "book.json"), "utf8"));

// Measure the clocks chapter and the longest chapter, which may be the same.
const file = (chapter) => join(work, "site/book/chapter", chapter.slug, "index.html");
const size = (chapter) => statSync(file(chapter)).size;
const longest = chapters.reduce((a, b) => (size(b) > size(a) ? b : a));
const clocks = chapters.find((chapter) => chapter.slug === "time-and-clocks");
const pages = [];
if (parts.includes("home")) pages.push(["home", null]);
if (parts.includes("clocks")) pages.push(["clocks chapter", clocks]);
if (parts.includes("longest") && !pages.some(([, chapter]) => chapter === longest))
  pages.push([`longest (chapter ${longest.number})`, longest]);

const chapterPath = (site, { slug }) => (site === "book" ? `chapter/${slug}/` : `${slug}.html`);
const say = (words) => process.stderr.write(`${words}\n`);

const report = {
  begun: new Date().toISOString(),
  machine: { processors: cpus().length, processor: cpus()[0].model, load: loadavg()[0] },
  runs: tools.runs,
  longest: longest.slug,
  missing: ["mdbook", "vitepress"].filter(
    (site) => parts.includes(site) && !served.some(([name]) => name === site),
  ),
  pages: [],
  next: [],
  figure: [],
  slider: [],
  saving: [],
  sizes: served.some(([site, encoding]) => site === "book" && encoding === "br")
    ? sizes(join(work, "served-br/book"))
    : {},
};

for (const [site, encoding, address] of served) {
  for (const [page, chapter] of pages) {
    say(`${site}, ${encoding}, ${page}: Lighthouse (${tools.runs} runs)`);
    const url = address + (chapter ? chapterPath(site, chapter) : "");
    const readable = await untilReadable(tools, url);
    const audited = await lighthouse(tools, { site, url });
    report.pages.push({ site, encoding, page, url, readable, ...audited });
  }

  const clocksPage = { site, url: address + chapterPath(site, clocks) };
  if (parts.includes("next")) {
    say(`${site}, ${encoding}: next-chapter navigation (${tools.runs} runs)`);
    const next = chapters[chapters.indexOf(clocks) + 1];
    report.next.push({ site, encoding, ...(await nextChapter(tools, clocksPage, next.title)) });
  }

  if (site === "book" && parts.includes("figure"))
    report.figure.push({ encoding, ...(await firstFigure(tools, clocksPage)) });

  if (site === "book" && parts.includes("saving") && report.saving.length === 0) {
    report.saving.push(await saving(tools, address));
    const { empty, year } = report.saving[0];
    for (const [action, ms] of Object.entries(year))
      say(
        `${action}: ${ms.toFixed(1)} ms with a year's data, ${empty[action].toFixed(1)} ms with none`,
      );
  }

  // These don't depend on the encoding.
  if (site === "book" && parts.includes("steps")) {
    report.steps ??= await flagshipSteps(tools, address);
    report.heaviest ??= await heaviestSteps(tools, address);
  }
  if (site === "book" && parts.includes("cancel")) report.cancel ??= await cancel(tools, address);
  if (site === "book" && parts.includes("notebook"))
    report.notebook ??= await notebook(tools, address);

  if (site === "book" && parts.includes("slider")) {
    for (const [page, path] of Object.entries({ home: "", "quorum lab": "lab/quorum/" }))
      report.slider.push({ page, encoding, ...(await firstSlider(tools, address + path)) });
  }
}

report.machine.load_at_the_end = loadavg()[0];
writeFileSync(output, `${JSON.stringify(report, null, 1)}\n`);
table(report, say);
say(`\nThe full results are in ${output}`);

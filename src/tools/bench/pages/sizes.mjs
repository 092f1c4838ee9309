// Measures the book's file sizes, raw and compressed (gzip 9, Brotli 11).
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

const KINDS = {
  programs: /\.wasm$/,
  scripts: /\.js$/,
  styles: /\.css$/,
  chapters: /^chapter\/.*\.html$/,
  data: /^data\//,
};

/** Lists the files that `compress.mjs` wrote with both encodings, by kind, largest first. */
export function sizes(folder) {
  const names = readdirSync(folder, { recursive: true }).filter((name) => !/\.(br|gz)$/.test(name));
  const size = (path) => (existsSync(path) ? statSync(path).size : null);
  const line = (name) => {
    const [raw, gzip, brotli] = ["", ".gz", ".br"].map((ending) =>
      size(join(folder, name + ending)),
    );
    // Files that don't shrink are served uncompressed.
    return { name, raw, gzip: gzip ?? raw, brotli: brotli ?? raw };
  };
  const of = (kind) =>
    names
      .filter((name) => kind.test(name))
      .map(line)
      .sort((a, b) => b.raw - a.raw);
  return Object.fromEntries(Object.entries(KINDS).map(([name, kind]) => [name, of(kind)]));
}

// Converts between Excalidraw's elements and the text that is saved, and exports them as files.
import { exportToCanvas, restoreElements, serializeAsJSON } from "@excalidraw/excalidraw";

// The other types are images and embedded pages, which would need files or a network.
const TYPES = new Set([
  "rectangle",
  "ellipse",
  "diamond",
  "line",
  "arrow",
  "freedraw",
  "text",
  "frame",
]);
// What Excalidraw fills in again when it restores an element.
const OMITTED = new Set([
  "version",
  "versionNonce",
  "updated",
  "seed",
  "index",
  "isDeleted",
  "link",
]);
// The largest position or size, in pixels. No drawing made by hand comes close.
const MAX_COORDINATE = 10_000_000;
const EXPORT_SCALE = 2;
// Browsers can't draw a much larger canvas.
const MAX_IMAGE_PIXELS = 4000;
// How long the browser has to start reading a download.
const DOWNLOAD_MS = 10_000;

const isSupported = (element) => TYPES.has(element.type);
const isInRange = (value) => Number.isFinite(value) && Math.abs(value) <= MAX_COORDINATE;

// Returns whether an element from storage, a file, or the clipboard can go on the board.
export function isValid(element) {
  const { x, y, width, height, points = [] } = element;
  return isSupported(element) && [x, y, width, height, ...points.flat()].every(isInRange);
}

export function serialize(elements) {
  const kept = elements.filter((element) => !element.isDeleted && isSupported(element));
  if (kept.length === 0) return "";

  // Nested keys with the same names are needed, such as the `index` of an elbow arrow's fixed segment.
  const compact = (element) =>
    Object.fromEntries(Object.entries(element).filter(([key]) => !OMITTED.has(key)));
  const round = (_key, value) => (typeof value === "number" ? Number(value.toFixed(3)) : value);
  return JSON.stringify({ type: "excalidraw", version: 2, elements: kept.map(compact) }, round);
}

// Returns the elements of a saved drawing. Throws if it is damaged.
export function parse(text) {
  if (text === "") return [];

  const { elements } = JSON.parse(text);
  if (!elements.every(isValid)) throw new Error("invalid element");

  return restore(elements);
}

// Returns elements from storage or a file, without links or references to missing elements.
export function restore(elements) {
  const withoutLinks = elements.map((element) => ({ ...element, link: null }));
  return restoreElements(withoutLinks, null, { repairBindings: true });
}

export function toCanvas(elements) {
  const getDimensions = (width, height) => {
    const scale = Math.min(EXPORT_SCALE, MAX_IMAGE_PIXELS / Math.max(width, height));
    return { width: width * scale, height: height * scale, scale };
  };
  return exportToCanvas({ elements, files: null, getDimensions, exportPadding: 16 });
}

export async function downloadImage(elements, name) {
  const canvas = await toCanvas(elements);
  canvas.toBlob((blob) => download(blob, `${name}.png`));
}

export function downloadFile(elements, name) {
  const text = serializeAsJSON(elements, {}, {}, "local");
  download(new Blob([text], { type: "application/json" }), `${name}.excalidraw`);
}

function download(blob, name) {
  const link = Object.assign(document.createElement("a"), {
    href: URL.createObjectURL(blob),
    download: name,
  });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), DOWNLOAD_MS);
}

// Draws what stands on what: foundations to the left, what needs them to their right.

import { el } from "../base/dom.js";
import { nameOf, namesIn, resourceLook } from "../base/looks.js";
import { resourceAddress } from "../base/route.js";
import { sign } from "./signs.js";

const BOX = { width: 200, height: 52 };
const STEP = { x: 290, y: 68 };
const MARGIN = 4;

/** @typedef {{ resource: ResourceStatus, column: number, row: number, on: Set<Box>, near: Set<Box> }} Box */
/** @typedef {{ from: Box, to: Box, pairs: Dependency[] }} Edge */

/** One drawing for all that hangs together; a group is one box. @param {ResourceStatus[]} resources @param {Dependency[]} dependencies */
export function graphs(resources, dependencies) {
  /** @type {Map<string, Box>} */
  const boxes = new Map();
  for (const resource of resources) {
    const box = { resource, column: -1, row: 0, on: new Set(), near: new Set() };
    namesIn(resource).forEach((name) => boxes.set(name, box));
  }
  /** @type {Map<string, Edge>} */
  const edges = new Map();
  for (const pair of dependencies) {
    const [from, to] = [boxes.get(pair.on), boxes.get(pair.resource)];
    if (!from || !to || from === to || pair.kind === "APART") continue;
    const key = `${from.resource.id} ${to.resource.id}`;
    edges.set(key, { from, to, pairs: [...(edges.get(key)?.pairs ?? []), pair] });
    to.on.add(from);
    to.near.add(from);
    from.near.add(to);
  }
  return families(new Set(boxes.values())).map((family) =>
    draw(
      layOut(family),
      [...edges.values()].filter((edge) => family.has(edge.to)),
    ),
  );
}

/** @param {Set<Box>} left */
function families(left) {
  const found = [];
  for (const first of left) {
    const family = new Set([first]);
    for (const box of family) {
      left.delete(box);
      box.near.forEach((other) => family.add(other));
    }
    if (family.size > 1) found.push(family);
  }
  return found;
}

/** Right of all that it stands on; a circle is cut where it is entered. @type {(box: Box) => number} */
function column(box) {
  if (box.column < 0) {
    box.column = 0;
    box.column = Math.max(0, ...[...box.on].map((other) => column(other) + 1));
  }
  return box.column;
}

/** Each as near as it can be to the middle of what it stands on. @param {Set<Box>} family */
function layOut(family) {
  const columns = [...Map.groupBy(family, column)].sort(([a], [b]) => a - b);
  const middle = (/** @type {Box} */ box) =>
    [...box.on].reduce((sum, other) => sum + other.row / box.on.size, 0);
  for (const [, its] of columns) {
    let free = 0;
    for (const box of its.sort((a, b) => middle(a) - middle(b))) {
      box.row = Math.max(free, middle(box));
      free = box.row + 1;
    }
  }
  return [...family];
}

const left = (/** @type {Box} */ box) => MARGIN + box.column * STEP.x;
const top = (/** @type {Box} */ box) => MARGIN + box.row * STEP.y;

/** @param {Box[]} boxes @param {Edge[]} edges */
function draw(boxes, edges) {
  const width = Math.max(...boxes.map(left)) + BOX.width + MARGIN;
  const height = Math.max(...boxes.map(top)) + BOX.height + MARGIN;
  return el("div.graph", el("svg", { width, height }, edges.map(curve), boxes.map(drawBox)));
}

/** @param {Edge} edge */
function curve({ from, to, pairs }) {
  const [x1, y1] = [left(from) + BOX.width, top(from) + BOX.height / 2];
  const [x2, y2] = [left(to) - 2, top(to) + BOX.height / 2];
  const bend = (STEP.x - BOX.width) / 2;
  const d = `M${x1} ${y1}C${x1 + bend} ${y1} ${x2 - bend} ${y2} ${x2} ${y2}m-6-4 6 4-6 4`;
  return el(
    "path.edge",
    { d, class: !pairs.some((pair) => pair.mandatory) && "wish" },
    el("title", pairs.map((pair) => pair.text).join("\n")),
  );
}

/** @param {Box} box */
function drawBox(box) {
  const look = resourceLook(box.resource);
  const cut = (/** @type {string} */ text, /** @type {number} */ most) =>
    text.length > most ? `${text.slice(0, most - 1)}…` : text;
  return el(
    `a.box.is-${look.sign}`,
    { href: resourceAddress(box.resource.id), transform: `translate(${left(box)} ${top(box)})` },
    el("title", `${nameOf(box.resource)}: ${look.words}`),
    el("rect", { ...BOX, rx: 8 }),
    sign(look.sign, { x: 10, y: 10, width: 16, height: 16 }),
    el("text.name", { x: 32, y: 23 }, cut(nameOf(box.resource), 18)),
    el("text", { x: 32, y: 41 }, cut(look.words, 24)),
  );
}

// Signs that differ in shape, not only in colour.

import { el } from "../base/dom.js";

const circle = (/** @type {number} */ r, y = 8) =>
  `M${8 - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0-${2 * r} 0z`;

/** @type {Record<Sign, string>} */
const SHAPES = {
  ok: "M1.5 8.6 3.2 6.9 6.2 9.9 12.8 3.2 14.5 4.9 6.2 13.3z",
  well: circle(5),
  off: circle(5) + circle(3.4),
  busy: circle(6) + "M8 3.6a4.4 4.4 0 0 1 0 8.8z",
  doubtful: "M8 1.5 15.3 14H.7zM7.2 6v4h1.6V6zM7.2 11v1.6h1.6V11z",
  bad: "M4 2.2l4 4 4-4L13.8 4l-4 4 4 4-1.8 1.8-4-4-4 4L2.2 12l4-4-4-4z",
  next: "M1.5 7h8.7L7 3.9l1.5-1.4L14.2 8l-5.7 5.5L7 12.1 10.2 9H1.5z",
  promoted: "M8 .9l2.2 4.6 5 .7-3.6 3.5.8 5L8 12.3l-4.4 2.4.8-5L.8 6.2l5-.7z",
  person: circle(3, 4.6) + "M2 14.5c0-7.4 12-7.4 12 0z",
};

/** Words always stand beside it, so screen readers pass it over. @param {Sign} name @param {object} [place] */
export const sign = (name, place) =>
  el(
    `svg.sign.${name}`,
    { viewBox: "0 0 16 16", "aria-hidden": "true", ...place },
    el("path", { d: SHAPES[name] }),
  );

/** @param {Sign} name @param {...Content} words */
export const signed = (name, ...words) => el("span.signed", sign(name), el("span", ...words));

/** @param {Look} look */
export const state = (look) =>
  el(`span.state.${look.sign}`, sign(look.sign), el("span", look.words));

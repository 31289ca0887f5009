// Times for people, by the cluster's clock: that of the browser may be wrong.

import { Cell } from "./cell.js";
import { el, h } from "./dom.js";

export const HOUR_MS = 3_600_000;

let aheadMs = 0;

export const now = () => Date.now() + aheadMs;

/** @param {Instant} at what the cluster's clock shows at this moment */
export function setClock(at) {
  aheadMs = Date.parse(at) - Date.now();
}

/** @param {number} ms */
export const pause = (ms) => new Promise((done) => setTimeout(done, ms));

const seconds = new Cell(0);
setInterval(() => seconds.set(seconds.value + 1), 1000);

/** "8 s", "5 min", "3 h", "2 d". @param {number} ms */
export function rough(ms) {
  const s = Math.max(0, Math.round(ms / 1000));
  if (s < 120) return `${s} s`;
  if (s < 7200) return `${Math.round(s / 60)} min`;
  return s < 172_800 ? `${Math.round(s / 3600)} h` : `${Math.round(s / 86_400)} d`;
}

/** "250 ms", "3.2 s", "4 min 5 s". @param {number} ms */
export function precise(ms) {
  const s = Math.floor(ms / 1000);
  if (s < 1) return `${Math.floor(ms)} ms`;
  if (s < 10) return `${Math.floor(ms / 100) / 10} s`;
  if (s < 120) return `${s} s`;
  return s < 3600
    ? `${Math.floor(s / 60)} min ${s % 60} s`
    : `${Math.floor(s / 3600)} h ${Math.floor(s / 60) % 60} min`;
}

/** Milliseconds of a duration such as "PT1M2.5S". @param {string} text */
export function duration(text) {
  const [, hours, minutes, s] = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(text) ?? [];
  return ((Number(hours ?? 0) * 60 + Number(minutes ?? 0)) * 60 + Number(s ?? 0)) * 1000;
}

/** @param {Intl.DateTimeFormatOptions} options */
function format(options) {
  const made = new Intl.DateTimeFormat("en-GB", options);
  return (/** @type {Instant | number} */ at) => made.format(new Date(at));
}

export const clock = format({ timeStyle: "medium" });
export const minute = format({ timeStyle: "short" });
export const shortDay = format({ day: "numeric", month: "short" });
export const day = format({ weekday: "long", day: "numeric", month: "long" });
export const moment = format({ dateStyle: "medium", timeStyle: "medium" });

/** @param {{ at: Instant | number, say: (ms: number) => string }} props */
function Ticking({ at, say }) {
  seconds.use();
  const date = new Date(at);
  return el(
    "time",
    { dateTime: date.toISOString(), title: moment(at) },
    say(now() - date.getTime()),
  );
}

/** "8 s ago", kept up to date. @param {Instant | number} at */
export const ago = (at) => h(Ticking, { at, say: (ms) => `${rough(ms)} ago` });

/** "8 s", kept up to date. @param {Instant | number} at */
export const age = (at) => h(Ticking, { at, say: rough });

/** "in 8 s", kept up to date. @param {Instant} at */
export const ahead = (at) => h(Ticking, { at, say: (ms) => (ms < 0 ? `in ${rough(-ms)}` : "now") });

// What this browser remembers of its user.

import { Cell } from "./cell.js";
import { now } from "./time.js";

/** @extends {Cell<string>} */
class Preference extends Cell {
  /** @param {string} name @param {string} usual */
  constructor(name, usual) {
    super(localStorage.getItem(name) ?? usual);
    this.name = name;
  }

  /** @param {string} value */
  set(value) {
    localStorage.setItem(this.name, value);
    super.set(value);
  }
}

/** "system", "light" or "dark". */
export const theme = new Preference("theme", "system");

/** "on" or "off": single keys get in the way of screen readers and of dictation. */
export const shortcuts = new Preference("shortcuts", "on");

const seen = new Preference("seen", "");

/** When the console was last looked at before this time; undefined: never. */
export const lastVisit = new Cell(Number(seen.value) || undefined);

/** Who looks at another tab for less has not been away. */
const AWAY_MS = 600_000;

document.addEventListener("visibilitychange", () => {
  if (document.hidden) seen.set(String(now()));
  else if (seen.value && now() - Number(seen.value) > AWAY_MS) lastVisit.set(Number(seen.value));
});

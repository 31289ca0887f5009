// Which page is shown: the address behind "#/", so that each can be passed on.

import { Cell } from "./cell.js";
import { el } from "./dom.js";
import { baseOf } from "./looks.js";

function read() {
  try {
    return location.hash.startsWith("#/")
      ? location.hash.slice(2).split("/").map(decodeURIComponent)
      : [""];
  } catch {
    return [location.hash]; // Mistyped: no page has that name.
  }
}

/** The page's name, and what it is about. */
export const route = new Cell(read());
addEventListener("hashchange", () => route.set(read()));

/** @param {...(string | number)} parts */
export const address = (...parts) => `#/${parts.map(encodeURIComponent).join("/")}`;

/** @param {string} name */
export const nodeLink = (name) => el("a", { href: address("node", name) }, name);

/** @param {string} id */
export const resourceAddress = (id) => address("resource", baseOf(id));

/** @param {string} id */
export const resourceLink = (id) => el("a", { href: resourceAddress(id) }, id);

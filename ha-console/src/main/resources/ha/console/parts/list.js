// A table that can be searched and sorted.

import { el, h, useState } from "../base/dom.js";
import { nothing, search } from "./panel.js";

/** A longer list would hide the rest of its page. */
const FIRST_ROWS = 25;
const COMMANDS = "Commands";
const collator = new Intl.Collator("en", { numeric: true });

/** @param {{ value: number, children?: Content }} props */
const Ranked = ({ children }) => children;

/** A cell that sorts by a number, the largest first. @type {(value: number | null | undefined, ...content: Content[]) => Content} */
export const ranked = (value, ...content) => h(Ranked, { value: value ?? -1 }, ...content);

/** @type {(cell: any) => string} */
const textOf = (cell) =>
  Array.isArray(cell)
    ? cell.map(textOf).join(" ")
    : cell?.props
      ? textOf(cell.props.children)
      : String(cell || "");

/** @type {(a: any, b: any) => number} */
const compare = (a, b) =>
  a?.type === Ranked && b?.type === Ranked
    ? b.props.value - a.props.value
    : collator.compare(textOf(a), textOf(b));

/** @type {(noun: string, columns: string[], rows: Content[][]) => Content} */
export const list = (noun, columns, rows) => h(List, { noun, columns, rows });

/** @param {{ noun: string, columns: string[], rows: Content[][] }} props */
function List({ noun, columns, rows }) {
  const [text, setText] = useState("");
  const [{ column, direction }, setOrder] = useState({ column: -1, direction: 1 });
  const [limit, setLimit] = useState(FIRST_ROWS);
  const words = text.toLowerCase().split(/\s+/);
  const found = rows.filter((row) => {
    const all = textOf(row.filter((_, i) => columns[i] !== COMMANDS)).toLowerCase();
    return words.every((word) => all.includes(word));
  });
  if (column >= 0) found.sort((a, b) => direction * compare(a[column], b[column]));
  const head = (/** @type {string} */ name, /** @type {number} */ i) => {
    const numeric = /** @type {any} */ (rows[0]?.[i])?.type === Ranked;
    const order = direction > 0 === numeric ? "descending" : "ascending";
    const onClick = () => setOrder({ column: i, direction: i === column ? -direction : 1 });
    return el(
      "th",
      { scope: "col", "aria-sort": i === column ? order : undefined },
      name === COMMANDS ? name : el("button", { type: "button", onClick }, name),
    );
  };
  const row = (/** @type {Content[]} */ cells) =>
    el(
      "tr",
      { key: textOf(cells[0]) },
      cells.map((cell, i) => el("td", { "data-column": columns[i] }, cell)),
    );
  return [
    (rows.length > 5 || text) && el("div.tools", search(`Find ${noun}`, text, setText)),
    el(
      "table.list.sortable",
      el("thead", el("tr", columns.map(head))),
      el("tbody", found.slice(0, limit).map(row)),
    ),
    !found.length && nothing("Nothing matches the search."),
    found.length > limit &&
      el(
        "div.tools",
        el("button", { onClick: () => setLimit(Infinity) }, `Show all ${found.length}`),
      ),
  ];
}

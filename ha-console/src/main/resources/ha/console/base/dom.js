// Elements without a template language, so that nothing has to be compiled.

export const { h } = preact;
export const { useEffect, useErrorBoundary, useId, useLayoutEffect, useMemo, useRef, useState } =
  preactHooks;

/**
 * An element: `el("a.button.quiet", { href }, "text")`. Text is never read as markup.
 * @param {string} selector the tag, and its classes behind dots
 * @param {...(Content | Record<string, unknown>)} rest attributes, if any, then what it holds
 */
export function el(selector, ...rest) {
  const [tag, ...classes] = selector.split(".");
  const attributes = isAttributes(rest[0]) ? /** @type {any} */ (rest.shift()) : {};
  const all = [...classes, attributes.class].filter(Boolean).join(" ");
  return h(tag, { ...attributes, class: all || undefined }, .../** @type {Content[]} */ (rest));
}

/** Preact's elements have no constructor. @param {unknown} value */
const isAttributes = (value) => value?.constructor === Object;

/** @param {Content[]} items @param {Content} between */
export const joined = (items, between) =>
  items.flatMap((item, i) => (i ? [between, item] : [item]));

/** For screen readers only. @param {string} text */
export const spoken = (text) => el("span.spoken", text);

/** @param {number} count @param {string} noun */
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** The first few, and how many more. @param {string[]} names */
export const some = (names) =>
  names.slice(0, 5).join(", ") + (names.length > 5 ? ` and ${names.length - 5} more` : "");

/** Leaves a file name as it is. @param {string} text */
export const capital = (text) => text.replace(/^[a-z](?!\S*\.\w)/, (first) => first.toUpperCase());

/**
 * A table whose rows become cards where the screen is narrow.
 * @param {string[]} columns
 * @param {Content[][]} rows
 */
export function table(columns, rows) {
  return el(
    "table.list",
    el(
      "thead",
      el(
        "tr",
        columns.map((name) => el("th", { scope: "col" }, name)),
      ),
    ),
    el(
      "tbody",
      rows.map((row) =>
        el(
          "tr",
          row.map((cell, i) => el("td", { "data-column": columns[i] }, cell)),
        ),
      ),
    ),
  );
}

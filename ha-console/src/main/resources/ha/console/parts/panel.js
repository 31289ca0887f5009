// A part of a page that fails alone.

import { capital, el, h, useEffect, useErrorBoundary, useId } from "../base/dom.js";
import { status } from "../base/live.js";
import { codeTag } from "./offer.js";
import { signed } from "./signs.js";

/** Shows what went wrong in place of what it holds, and tries again with the next status. @param {{ children?: Content }} props */
export function Alone({ children }) {
  const [error, reset] = useErrorBoundary((e) => console.error(e));
  useEffect(() => {
    if (error) reset();
  }, [status.value]);
  return error
    ? refused(new Error(`this panel cannot be shown (${error}); use hactl instead`))
    : children;
}

/** @param {{ title: Content, tools?: Content, children?: Content }} props */
function Panel({ title, tools, children }) {
  const id = useId();
  return el(
    "section.panel",
    { "aria-labelledby": id },
    el("header", el("h2", { id }, title), tools),
    h(Alone, {}, children),
  );
}

/**
 * @template {object} P
 * @param {Content} title
 * @param {import("preact").FunctionComponent<P>} body
 * @param {P} props of the body
 * @param {Content} [tools] beside the title
 */
export const panel = (title, body, props, tools) => h(Panel, { title, tools }, h(body, props));

/** @param {Error & { remedy?: string, code?: string | null }} refusal */
export const refused = (refusal) =>
  el(
    "p.refusal",
    signed(
      "doubtful",
      capital(refusal.message),
      refusal.code && [" ", codeTag(refusal.code)],
      refusal.remedy && el("span.aside", refusal.remedy),
    ),
  );

/** @param {...Content} text */
export const nothing = (...text) => el("p.faint", ...text);

/**
 * An answer, or why there is none.
 * @template T
 * @param {import("../base/answer.js").Asked<T>} asked
 * @param {(answer: T) => Content} show
 */
export function answered({ answer, refusal }, show) {
  if (refusal) return refused(refusal);
  return answer === undefined ? el("p.faint", { "aria-busy": "true" }, "Loading…") : show(answer);
}

/** The head of a page. @param {Content} title @param {Content} below @param {...Content} tools */
export const heading = (title, below, ...tools) =>
  el(
    "div.heading",
    el("div", el("h1", { tabIndex: -1 }, title), el("p", below)),
    el("div.tools", ...tools),
  );

/**
 * One of a few, as buttons.
 * @template {string} T
 * @param {string} label @param {T[]} all @param {T} chosen @param {(one: T) => void} choose
 */
export const choice = (label, all, chosen, choose) =>
  el(
    "div.choice",
    { role: "group", "aria-label": label },
    all.map((one) =>
      el(
        "button",
        { type: "button", "aria-pressed": one === chosen, onClick: () => choose(one) },
        capital(one),
      ),
    ),
  );

/** The field that the key "/" leads to. @param {string} label @param {string} value @param {(text: string) => void} change */
export const search = (label, value, change) =>
  el("input", {
    type: "search",
    "aria-label": label,
    placeholder: label,
    value,
    onInput: (/** @type {{ currentTarget: HTMLInputElement }} */ e) =>
      change(e.currentTarget.value),
  });

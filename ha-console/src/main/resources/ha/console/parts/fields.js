// The fields of a form, bound to its values.

import { el, useState } from "../base/dom.js";
import { field } from "./command-dialog.js";

/** A value with its label. A plain text is both. @typedef {string | [string, string]} Option */

/** @param {Option} option */
const valueOf = (option) => (Array.isArray(option) ? option[0] : option);

/** A label with an explanation below it. @param {string} label @param {string} hint */
export const hinted = (label, hint) => [label, el("span.aside", hint)];

/** The value if it is one of the options, and otherwise the first option. @param {string} value @param {Option[]} options */
export const chosen = (value, options) =>
  options.map(valueOf).includes(value) ? value : valueOf(options[0] ?? "");

/**
 * A checkbox has the value "true" or "".
 * @template {Record<string, string>} V
 * @param {V} initial
 */
export function useFields(initial) {
  const [values, setValues] = useState(initial);
  const set = (/** @type {keyof V} */ key, /** @type {string} */ value) =>
    setValues((old) => ({ ...old, [key]: value }));
  /** @param {keyof V} key */
  const changes = (key) => (/** @type {{ currentTarget: HTMLInputElement }} */ event) => {
    const { type, checked, value } = event.currentTarget;
    set(key, type === "checkbox" ? (checked ? "true" : "") : value);
  };
  return {
    values,
    set,
    /** @param {Content} label @param {keyof V} key */
    text: (label, key) => field(label, values[key], (text) => set(key, text)),
    /** @param {Content} label @param {keyof V} key */
    lines: (label, key) =>
      el(
        "label.field",
        el("span", label),
        el("textarea", { rows: 2, value: values[key], spellcheck: false, onInput: changes(key) }),
      ),
    /** @param {Content} label @param {keyof V} key @param {Option[]} options */
    list: (label, key, options) =>
      el(
        "label.field",
        el("span", label),
        el(
          "select",
          { value: chosen(values[key], options), onChange: changes(key) },
          options.map((option) =>
            el("option", { value: valueOf(option) }, Array.isArray(option) ? option[1] : option),
          ),
        ),
      ),
    /** @param {Content} label @param {keyof V} key */
    check: (label, key) =>
      el(
        "label.check",
        el("input", { type: "checkbox", checked: !!values[key], onChange: changes(key) }),
        el("span", label),
      ),
  };
}

/** Short fields side by side. @param {...Content} fields */
export const row = (...fields) => el("div.field-row", ...fields);

/** Fields that are hidden at first. @param {string} title @param {...Content} fields */
export const more = (title, ...fields) =>
  el("details", el("summary", title), el("div.stack", ...fields));

// How commands are offered: as a button, as a line to copy, or as a suggested fix.

import { Cell } from "../base/cell.js";
import { advised, shellLine } from "../base/commands.js";
import { capital, el, h, useEffect, useState } from "../base/dom.js";
import { may, silentSince } from "../base/live.js";
import { address } from "../base/route.js";

/** The command whose dialog is open. */
export const considered = new Cell(/** @type {Command | undefined} */ (undefined));

/** Nothing, for who may not order it. @param {Command | false | undefined} command @param {string} [label] */
export function offer(command, label) {
  if (!command || !may(command.role)) return null;
  return el(
    "button",
    {
      type: "button",
      class: command.typed && "grave",
      title: command.title,
      "aria-haspopup": "dialog",
      disabled: silentSince.value !== undefined,
      onClick: () => considered.set(command),
    },
    `${label ?? command.label}…`,
  );
}

/** @param {{ text: string }} props */
function Line({ text }) {
  const [copied, setCopied] = useState(false);
  useEffect(() => setCopied(false), [text]);
  const onClick = () => navigator.clipboard.writeText(text).then(() => setCopied(true));
  return el(
    "span.line",
    el("code", text),
    el("button", { type: "button", onClick, title: `Copy: ${text}` }, copied ? "Copied" : "Copy"),
  );
}

/** @param {string} text */
export const line = (text) => h(Line, { text });

/** A suggested fix. Its command can be copied, and has a button if the console can run it. @param {Fix} fix */
export function advice(fix) {
  const [program, ...words] = fix.command;
  return el(
    "span.advice",
    capital(fix.instruction),
    program && [fix.instruction && ": ", line(shellLine(words, program)), " ", offer(advised(fix))],
  );
}

/** The code of a problem, event or error. @param {string | null | undefined} code */
export const codeTag = (code) =>
  code && el("span.code", { title: `hactl explain --code ${code}` }, `[${code}]`);

/** Where something is written; a link for who may read the definitions. @param {SourcePosition} position */
export function source({ file, line }) {
  if (!line) return null;
  const text = `${file.split("/").pop()}:${line}`;
  return may("OPERATOR")
    ? el("a.source", { href: address("definitions", line) }, text)
    : el("span.source", text);
}

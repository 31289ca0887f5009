// How commands are offered: as a button, as a line to copy, or within the daemon's advice.

import { Cell } from "../base/cell.js";
import { advised } from "../base/commands.js";
import { el, h, useEffect, useState } from "../base/dom.js";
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

/** Advice in the daemon's words; the commands in it can be copied, and some be given. @param {string} text */
export function advice(text) {
  const parts = text.split(
    /(hactl(?: (?!or |then |and |on \S+:|\()(?:"[^"]*"|[^\s,;]|,(?=\S))+)+)/,
  );
  return el(
    "span.advice",
    parts.map((part, i) => (i % 2 ? [line(part), " ", offer(advised(part))] : part)),
  );
}

/** Where something is written; a link for who may read the definitions. @param {SourcePosition} position */
export function source({ file, line }) {
  if (!line) return null;
  const text = `${file.split("/").pop()}:${line}`;
  return may("OPERATOR")
    ? el("a.source", { href: address("definitions", line) }, text)
    : el("span.source", text);
}

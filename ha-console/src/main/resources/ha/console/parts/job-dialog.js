// The dialog of a job. It belongs to the page, so that it stays open while a panel reloads.

import { askAgain } from "../base/answer.js";
import { Cell } from "../base/cell.js";
import { h, useEffect } from "../base/dom.js";
import { may } from "../base/live.js";
import { dialogButton } from "./config-editor.js";
import { Modal } from "./modal.js";
import { Alone } from "./panel.js";

/** @typedef {{ title: string, form: (onStarted: () => void) => Content }} JobTask */

const opened = new Cell(/** @type {JobTask | undefined} */ (undefined));

/**
 * Opens the dialog, or replaces the open one. The form keeps these `props`.
 * @template {object} P
 * @param {string} title
 * @param {import("preact").FunctionComponent<P & { onStarted: () => void }>} Form
 * @param {P} props
 */
export const openDialog = (title, Form, props) =>
  opened.set({ title, form: (onStarted) => h(Form, { ...props, onStarted }) });

/**
 * A button for an admin.
 * @template {object} P
 * @param {string} label
 * @param {string} title
 * @param {import("preact").FunctionComponent<P & { onStarted: () => void }>} Form
 * @param {P} props
 */
export const jobButton = (label, title, Form, props) =>
  may("ADMIN") && dialogButton(label, () => openDialog(title, Form, props));

export function JobDialog() {
  const task = opened.use();
  const onClose = () => opened.set(undefined);
  useEffect(() => onClose, []);
  const onStarted = () => {
    askAgain();
    onClose();
  };
  return task && h(Modal, { title: task.title, onClose }, h(Alone, {}, task.form(onStarted)));
}

import { el, useId, useLayoutEffect, useRef } from "../base/dom.js";

/**
 * The browser's own dialog, which keeps the focus inside and gives it back. The focus begins on
 * the title, so that a key which is still held orders nothing.
 * @param {{ title: string, onClose: () => void, children?: Content }} props
 */
export function Modal({ title, onClose, children }) {
  const id = useId();
  const ref = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => ref.current?.showModal(), []);
  return el(
    "dialog",
    { ref, "aria-labelledby": id, onClose },
    el("h2", { id, tabIndex: -1, autofocus: true }, title),
    children,
  );
}

/** @param {string} label */
export const closeButton = (label) =>
  el(
    "button",
    {
      type: "button",
      onClick: (/** @type {{ currentTarget: Element }} */ e) =>
        e.currentTarget.closest("dialog")?.close(),
    },
    label,
  );

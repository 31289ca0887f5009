// Who is logged in, colours and keys.

import { el, h, useEffect, useState } from "../base/dom.js";
import { logOut, me } from "../base/live.js";
import { shortcuts, theme } from "../base/preferences.js";
import { address } from "../base/route.js";
import { closeButton, Modal } from "./modal.js";
import { choice, refused } from "./panel.js";
import { signed } from "./signs.js";

/** @typedef {{ path: string, label?: string }} Tab */

/** Keys only lead somewhere; none of them orders anything. @param {Tab[]} tabs @param {() => void} open */
function useShortcuts(tabs, open) {
  useEffect(() => {
    const listener = (/** @type {KeyboardEvent} */ event) => {
      const busy =
        event.target instanceof HTMLInputElement ||
        event.target instanceof HTMLTextAreaElement ||
        document.querySelector("dialog[open]");
      if (shortcuts.value === "off" || busy || event.ctrlKey || event.altKey || event.metaKey)
        return;
      const tab = tabs[Number(event.key) - 1];
      if (tab) location.hash = address(tab.path);
      else if (event.key === "/")
        /** @type {HTMLElement | null} */ (document.querySelector("[type=search]"))?.focus();
      else if (event.key === "?") open();
      else return;
      event.preventDefault();
    };
    addEventListener("keydown", listener);
    return () => removeEventListener("keydown", listener);
  }, [tabs.length]);
}

/** @param {{ tabs: Tab[] }} props */
export function Settings({ tabs }) {
  const [open, setOpen] = useState(false);
  const [refusal, setRefusal] = useState(/** @type {Error | undefined} */ (undefined));
  const [colours, keys] = [theme.use(), shortcuts.use()];
  useShortcuts(tabs, () => setOpen(true));
  const who = [me().user, me().role.toLowerCase()].filter(Boolean).join(" · ");
  const meanings = [
    ...tabs.map((tab, i) => [String(i + 1), tab.label]),
    ["/", "Search"],
    ["?", "This dialog"],
  ];
  return [
    el(
      "button.who",
      {
        "aria-haspopup": "dialog",
        title: "Theme, keyboard shortcuts, log out",
        onClick: () => setOpen(true),
      },
      signed("person", who),
    ),
    open &&
      h(
        Modal,
        { title: who, onClose: () => setOpen(false) },
        el(
          "div.field",
          "Theme",
          choice("Theme", ["system", "light", "dark"], colours, (one) => theme.set(one)),
        ),
        el(
          "div.field",
          "Keyboard shortcuts",
          choice("Keyboard shortcuts", ["on", "off"], keys, (one) => shortcuts.set(one)),
        ),
        el(
          "dl.facts",
          meanings.map(([key, meaning]) => [el("dt", el("kbd", key)), el("dd", meaning)]),
        ),
        refusal && refused(refusal),
        el(
          "div.buttons",
          el("button", { onClick: () => logOut().catch(setRefusal) }, "Log out"),
          closeButton("Close"),
        ),
      ),
  ];
}

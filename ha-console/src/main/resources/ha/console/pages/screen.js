// The graphical screen of one VM.

import { useOnce } from "../base/answer.js";
import { el, h, useRef, useState } from "../base/dom.js";
import { resourceLook, vmNamed } from "../base/looks.js";
import { address, resourceLink } from "../base/route.js";
import { loadVnc, openScreen, releaseControl, typeLine } from "../base/vnc.js";
import { useGuestConnection } from "../parts/guest-console.js";
import { answered, heading, nothing } from "../parts/panel.js";
import { state } from "../parts/signs.js";

/** @param {{ status: ClusterStatus, name: string }} props */
export function ScreenPage({ status, name }) {
  const library = useOnce(loadVnc);
  const vm = vmNamed(status, name);
  if (!vm) return heading(name, "This VM does not exist.");
  return [
    heading(
      ["Screen of ", resourceLink(name)],
      state(resourceLook(vm)),
      el("a", { href: address("serial", name) }, "Serial console"),
    ),
    answered(library, (Client) => h(Screen, { Client, name, vm })),
  ];
}

/** @param {{ Client: VncClientClass, name: string, vm: ResourceStatus }} props */
function Screen({ Client, name, vm }) {
  const area = useRef(/** @type {HTMLElement | null} */ (null));
  const button = useRef(/** @type {HTMLElement | null} */ (null));
  const client = useRef(/** @type {VncClient | null} */ (null));
  const [phase, setPhase] = useState(/** @type {"opening" | "password" | "open"} */ ("opening"));
  const { connection, connect, state } = useGuestConnection(vm, (onChange) => {
    const opened = openScreen(Client, /** @type {HTMLElement} */ (area.current), name, onChange);
    client.current = Object.assign(opened.client, { scaleViewport: true, background: "black" });
    setPhase("opening");
    opened.client.addEventListener("credentialsrequired", () => setPhase("password"));
    opened.client.addEventListener("connect", () => {
      setPhase("open");
      // After a migration, the rest of a password in the text field must not go to the guest.
      if (!(document.activeElement instanceof HTMLInputElement))
        opened.client.focus({ preventScroll: true });
    });
    return opened.connection;
  });
  const alive = !connection.current?.ended;
  const disabled = !alive || phase !== "open";
  // The guest receives Tab, so the keyboard needs another way out.
  const onKeyDownCapture = (/** @type {KeyboardEvent} */ event) => {
    if (!event.ctrlKey || event.key !== "]") return;
    event.stopPropagation();
    if (client.current) releaseControl(client.current);
    button.current?.focus();
  };
  const restart = () => {
    client.current?.sendCtrlAltDel();
    client.current?.focus({ preventScroll: true });
  };
  const enlarge = () => area.current?.requestFullscreen().then(() => client.current?.focus());
  return el(
    "section.panel.vnc",
    el(
      "header",
      state,
      el(
        "div.tools",
        el("button", { disabled, onClick: restart }, "Ctrl+Alt+Del"),
        document.fullscreenEnabled && el("button", { disabled, onClick: enlarge }, "Full screen"),
        el("button", { ref: button, onClick: connect }, "Reconnect"),
      ),
    ),
    alive &&
      phase === "password" &&
      h(LineForm, {
        label: "VNC password",
        type: "password",
        onLine: (password) => client.current?.sendCredentials({ password }),
      }),
    el("div.screen", { ref: area, onKeyDownCapture }),
    h(LineForm, {
      label: "Text to type, followed by Enter",
      type: "text",
      disabled,
      onLine: (text) => client.current && typeLine(client.current, text),
    }),
    nothing(
      "To move the focus out of the screen, press Ctrl+]. The text field assumes that the guest has a US keyboard layout. ",
      "Leaving this page does not log you out of the guest.",
    ),
  );
}

/** @param {{ label: string, type: string, disabled?: boolean, onLine: (text: string) => unknown }} props */
function LineForm({ label, type, disabled, onLine }) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  const sent = useRef(/** @type {Promise<unknown>} */ (Promise.resolve()));
  const onSubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!input.current || disabled) return;
    const text = input.current.value;
    input.current.value = "";
    sent.current = sent.current.then(() => onLine(text));
  };
  return el(
    "form.tools",
    { onSubmit },
    el("input", {
      ref: input,
      type,
      "aria-label": label,
      placeholder: label,
      maxLength: 500,
      pattern: "[ -~]*",
      title: "Only ASCII characters can be sent.",
      autocomplete: "off",
      autocapitalize: "off",
      spellcheck: false,
    }),
    el("button", { disabled }, "Send"),
  );
}

// The serial console of one VM.

import { useOnce } from "../base/answer.js";
import { el, h, useEffect, useRef } from "../base/dom.js";
import { GuestConnection } from "../base/guest-connection.js";
import { resourceLook, vmNamed } from "../base/looks.js";
import { address, resourceLink } from "../base/route.js";
import { useGuestConnection } from "../parts/guest-console.js";
import { answered, heading, nothing } from "../parts/panel.js";
import { state } from "../parts/signs.js";
import { loadTerminal, openTerminal } from "../parts/terminal.js";

const CTRL_BRACKET = "\x1d";

/** @param {{ status: ClusterStatus, name: string }} props */
export function SerialPage({ status, name }) {
  const library = useOnce(loadTerminal);
  const vm = vmNamed(status, name);
  if (!vm) return heading(name, "This VM does not exist.");
  return [
    heading(
      ["Serial console of ", resourceLink(name)],
      state(resourceLook(vm)),
      el("a", { href: address("screen", name) }, "Screen"),
    ),
    answered(library, () => h(SerialConsole, { name, vm })),
  ];
}

/** @param {{ name: string, vm: ResourceStatus }} props */
function SerialConsole({ name, vm }) {
  const area = useRef(/** @type {HTMLElement | null} */ (null));
  const button = useRef(/** @type {HTMLElement | null} */ (null));
  const terminal = useRef(/** @type {InstanceType<typeof Terminal> | null} */ (null));
  const show = (/** @type {Uint8Array} */ output) =>
    new Promise((shown) => terminal.current?.write(output, () => shown(undefined)));
  const { connection, connect, state } = useGuestConnection(
    vm,
    (onChange) => new GuestConnection("serial", name, show, onChange),
  );
  useEffect(() => {
    const screen = (terminal.current = openTerminal(/** @type {HTMLElement} */ (area.current)));
    // The guest receives Tab, so the keyboard needs another way out.
    screen.onData((text) =>
      text === CTRL_BRACKET
        ? button.current?.focus()
        : connection.current?.send(new TextEncoder().encode(text)),
    );
    screen.focus();
    return () => screen.dispose();
  }, []);
  const onClick = () => {
    connect();
    terminal.current?.focus();
  };
  return el(
    "section.panel.serial",
    el("header", state, el("button", { ref: button, onClick }, "Reconnect")),
    el("div.screen", { ref: area }),
    nothing(
      "If the screen is empty, press Enter. To move the focus out of the terminal, press Ctrl+]. ",
      "Leaving this page does not log you out of the guest.",
    ),
  );
}

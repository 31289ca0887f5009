// The serial console of one VM.

import { useAnswer } from "../base/answer.js";
import { el, h, useEffect, useRef, useState } from "../base/dom.js";
import { allResources, nameOf, resourceLook } from "../base/looks.js";
import { resourceLink } from "../base/route.js";
import { SerialConnection } from "../base/serial.js";
import { answered, heading, nothing, refused } from "../parts/panel.js";
import { signed, state } from "../parts/signs.js";
import { loadTerminal, openTerminal } from "../parts/terminal.js";

const CTRL_BRACKET = "\x1d";
const RETRY_DELAY_MS = 2000;
const MIN_RETRY_INTERVAL_MS = 60_000;

/** @param {{ status: ClusterStatus, name: string }} props */
export function SerialPage({ status, name }) {
  const library = useAnswer(loadTerminal);
  const vm = allResources(status).find((resource) => resource.vm && nameOf(resource) === name);
  if (!vm) return heading(name, "This VM does not exist.");
  return [
    heading(["Serial console of ", resourceLink(name)], state(resourceLook(vm))),
    answered(library, () => h(Screen, { name, node: settledNode(vm) })),
  ];
}

/** Undefined while the VM is stopped, starts, stops or migrates. @param {ResourceStatus} vm */
const settledNode = ({ instances }) =>
  instances.every((one) => one.state === "STARTED" && !one.running)
    ? instances[0]?.node
    : undefined;

/** @param {{ name: string, node?: string | null }} props */
function Screen({ name, node }) {
  const area = useRef(/** @type {HTMLElement | null} */ (null));
  const button = useRef(/** @type {HTMLElement | null} */ (null));
  const terminal = useRef(/** @type {InstanceType<typeof Terminal> | null} */ (null));
  const connection = useRef(/** @type {SerialConnection | null} */ (null));
  const [, redraw] = useState({});
  const connect = () => {
    connection.current?.close();
    connection.current = new SerialConnection(
      name,
      (output) => new Promise((shown) => terminal.current?.write(output, shown)),
      () => redraw({}),
    );
  };
  useEffect(() => {
    const screen = (terminal.current = openTerminal(/** @type {HTMLElement} */ (area.current)));
    // The guest receives Tab, so the keyboard needs another way out.
    screen.onData((text) =>
      text === CTRL_BRACKET ? button.current?.focus() : connection.current?.type(text),
    );
    screen.focus();
    connect();
    return () => {
      connection.current?.close();
      screen.dispose();
    };
  }, []);
  // Follow the VM after a migration, a restart or a failover.
  useEffect(() => {
    const old = connection.current;
    if (node && old && !old.replaced && (old.ended || (old.node && old.node !== node))) connect();
  }, [node]);
  // The status does not show a very fast restart. Retry once, so that an error is not repeated.
  const lastRetry = useRef(-Infinity);
  useEffect(() => {
    const old = connection.current;
    if (!node || !old?.ended || old.replaced) return;
    if (performance.now() - lastRetry.current < MIN_RETRY_INTERVAL_MS) return;
    const timer = setTimeout(() => {
      lastRetry.current = performance.now();
      if (connection.current === old) connect();
    }, RETRY_DELAY_MS);
    return () => clearTimeout(timer);
  }, [node, connection.current?.ended]);
  const onClick = () => {
    connect();
    terminal.current?.focus();
  };
  return el(
    "section.panel.serial",
    el(
      "header",
      el("div", { role: "status" }, connectionState(connection.current, !node)),
      el("button", { ref: button, onClick }, "Reconnect"),
    ),
    el("div.screen", { ref: area }),
    nothing(
      "If the screen is empty, press Enter. To move the focus out of the terminal, press Ctrl+]. ",
      "Leaving this page does not log you out of the guest.",
    ),
  );
}

/** @param {SerialConnection | null} connection @param {boolean} waiting */
function connectionState(connection, waiting) {
  if (connection?.ended)
    return [
      refused(connection.ended),
      waiting && !connection.replaced && nothing("The console reconnects when the VM is running."),
    ];
  if (connection?.overflow)
    return signed("doubtful", "The input was not sent. Paste at most 64 KiB at a time.");
  return connection?.node
    ? signed("ok", `Connected to ${connection.node}`)
    : signed("busy", "Connecting…");
}

// The parts that the serial console and the screen of a VM share.

import { el, useEffect, useRef, useState } from "../base/dom.js";
import { may, me } from "../base/live.js";
import { settledNode } from "../base/looks.js";
import { address } from "../base/route.js";
import { nothing, refused } from "./panel.js";
import { signed } from "./signs.js";

const RETRY_DELAY_MS = 2000;
const MIN_RETRY_INTERVAL_MS = 60_000;

/** @typedef {import("../base/guest-connection.js").GuestConnection} Connection */

/** @param {string} vm */
export const consoleLinks = (vm) =>
  (may("ADMIN") || me().vms) && [
    el("a", { href: address("screen", vm) }, "Screen"),
    el("a", { href: address("serial", vm) }, "Serial console"),
  ];

/**
 * Keeps a connection to the VM, and follows it after a migration, a restart or a failover.
 * @param {ResourceStatus} vm
 * @param {(onChange: () => void) => Connection} open
 */
export function useGuestConnection(vm, open) {
  const node = settledNode(vm);
  const connection = useRef(/** @type {Connection | null} */ (null));
  const [, redraw] = useState({});
  const connect = () => {
    connection.current?.close();
    connection.current = open(() => redraw({}));
  };
  useEffect(() => {
    connect();
    return () => connection.current?.close();
  }, []);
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
  const state = el("div", { role: "status" }, connectionState(connection.current, !node));
  return { connection, connect, state };
}

/** @param {Connection | null} connection @param {boolean} waiting */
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

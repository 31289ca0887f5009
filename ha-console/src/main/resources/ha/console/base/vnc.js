// noVNC from the node's own package, loaded on first use, on a connection to the screen of a VM.

import { GuestConnection } from "./guest-connection.js";
import { me } from "./live.js";
import { pause } from "./time.js";

const LIBRARY = "/novnc/core/rfb.js";
const GREETING = "RFB 003.";
const MAX_MESSAGE_CHARS = 1000;

/** A guest's firmware reads the keyboard slowly. */
const KEY_INTERVAL_MS = 30;
const NEEDS_SHIFT = /[A-Z~!@#$%^&*()_+{}|:"<>?]/;
const KEYSYMS = { Shift: 0xffe1, Enter: 0xff0d, ControlLeft: 0xffe3, ControlRight: 0xffe4 };

/** @returns {Promise<VncClientClass>} */
export const loadVnc = () =>
  import(LIBRARY).then(
    (library) => library.default,
    () =>
      Promise.reject(
        new Error(
          `the screen viewer is missing; install the package novnc on ${me().node}, and reload the page`,
        ),
      ),
  );

/**
 * Shows the screen in `parent` until the connection ends.
 * @param {VncClientClass} Client @param {HTMLElement} parent @param {string} vm
 * @param {() => void} onChange
 */
export function openScreen(Client, parent, vm, onChange) {
  // The members that noVNC uses of a WebSocket.
  const socket = {
    binaryType: "arraybuffer",
    protocol: "",
    readyState: /** @type {number} */ (WebSocket.OPEN),
    onopen() {},
    onerror() {},
    onclose(/** @type {{ code: number }} */ _event) {},
    onmessage(/** @type {{ data: ArrayBufferLike }} */ _event) {},
    send(/** @type {Uint8Array} */ bytes) {
      connection.send(bytes);
      if (connection.overflow) connection.close(new Error("the VM does not accept input"));
    },
    close: () => connection.close(new Error("the VM's screen has sent unexpected data")),
  };
  // Messages can precede VNC's greeting: a warning of virsh, or the reason why there is no screen.
  let messages = "";
  let greeted = false;
  const show = async (/** @type {Uint8Array} */ output) => {
    if (!greeted) {
      messages = messages.slice(-MAX_MESSAGE_CHARS) + new TextDecoder().decode(output);
      greeted = messages.includes(GREETING);
      if (!greeted) return;
      output = new TextEncoder().encode(messages.slice(messages.indexOf(GREETING)));
    }
    socket.onmessage({ data: output.buffer });
  };
  const connection = new GuestConnection("screen", vm, show, () => {
    if (connection.ended && socket.readyState === WebSocket.OPEN) {
      if (messages && !greeted) connection.ended = new Error(messages.trim());
      socket.readyState = WebSocket.CLOSED;
      if (!closed) client.disconnect();
      socket.onclose({ code: 1000 });
    }
    onChange();
  });
  const client = new Client(parent, socket);
  const canvas = parent.querySelector("canvas");
  if (canvas)
    Object.assign(canvas, { tabIndex: 0, role: "application", ariaLabel: `Screen of ${vm}` });
  let closed = false;
  client.addEventListener("disconnect", () => (closed = true));
  client.addEventListener("securityfailure", () =>
    connection.close(new Error("the VM has refused the VNC password")),
  );
  return { client, connection };
}

/** noVNC misses the release of a key after the screen has lost the focus. @param {VncClient} client */
export function releaseControl(client) {
  client.sendKey(KEYSYMS.ControlLeft, "ControlLeft", false);
  client.sendKey(KEYSYMS.ControlRight, "ControlRight", false);
}

/** Presses the keys that produce the text on a US keyboard, and then Enter. @param {VncClient} client @param {string} text */
export async function typeLine(client, text) {
  for (const character of text) {
    const shifted = NEEDS_SHIFT.test(character);
    if (shifted) client.sendKey(KEYSYMS.Shift, "ShiftLeft", true);
    client.sendKey(character.charCodeAt(0), null);
    if (shifted) client.sendKey(KEYSYMS.Shift, "ShiftLeft", false);
    await pause(KEY_INTERVAL_MS);
  }
  client.sendKey(KEYSYMS.Enter, "Enter");
}

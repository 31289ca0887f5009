// One connection to the serial console or the screen of a VM.

import { request } from "./api.js";
import { readEventStream } from "./event-stream.js";
import { pause } from "./time.js";

/** The daemon sends an event at least every 2 s. */
const SILENCE_MS = 15_000;
const MAX_REQUEST_BYTES = 4096;
const MAX_PENDING_BYTES = 64 * 1024;
const RETRY_MS = 100;

export class GuestConnection {
  /** The node that runs the VM; empty until the connection is open. */
  node = "";
  /** Why the connection has ended. @type {Error | undefined} */
  ended;
  /** True if another tab has taken the console. */
  replaced = false;
  /** True if the last input was discarded because it was too long. */
  overflow = false;
  #id = "";
  #pending = new Uint8Array();
  #abort = new AbortController();
  #kind;
  #onChange;

  /**
   * @param {"serial" | "screen"} kind @param {string} vm
   * @param {(output: Uint8Array) => Promise<unknown>} show @param {() => void} onChange
   */
  constructor(kind, vm, show, onChange) {
    this.#kind = kind;
    this.#onChange = onChange;
    this.#read(vm, show).then(
      () => this.close(),
      (refusal) => this.close(refusal),
    );
  }

  /** @param {string} vm @param {(output: Uint8Array) => Promise<unknown>} show */
  async #read(vm, show) {
    const path = `vms/${this.#kind}?vm=${encodeURIComponent(vm)}`;
    const response = await request(path, { method: "POST", signal: this.#abort.signal });
    await readEventStream(response, SILENCE_MS, async (name, json) => {
      const data = JSON.parse(json);
      if (name === "open") {
        this.#id = data.id;
        this.node = data.node;
        this.#onChange();
      } else if (name === "end") {
        this.replaced = data.reason === "REPLACED";
        this.close(new Error(data.message));
      } else if (name === "output" && data) {
        await show(Uint8Array.from(atob(data), (byte) => byte.charCodeAt(0)));
      }
    });
  }

  /** Input is never kept for a later connection, where another prompt could receive it. @param {Uint8Array} bytes */
  send(bytes) {
    if (!this.#id || this.ended) return;
    const waiting = this.#pending.length;
    const overflow = waiting + bytes.length > MAX_PENDING_BYTES;
    if (overflow !== this.overflow) {
      this.overflow = overflow;
      this.#onChange();
    }
    if (overflow) return;
    this.#pending = Uint8Array.from([...this.#pending, ...bytes]);
    // After a 404, the stream itself reports why it has ended.
    if (!waiting) this.#flush().catch((refusal) => refusal.status === 404 || this.close(refusal));
  }

  /** Sends one request at a time, which keeps the keystrokes in order. */
  async #flush() {
    while (this.#pending.length && !this.ended) {
      const body = this.#pending.slice(0, MAX_REQUEST_BYTES);
      const path = `vms/${this.#kind}/input?id=${this.#id}`;
      const response = await request(path, { method: "POST", body });
      const { accepted } = await response.json();
      this.#pending = this.#pending.slice(accepted);
      if (accepted < body.length) await pause(RETRY_MS);
    }
  }

  close(reason = new Error("the connection to the daemon was lost")) {
    this.ended ??= reason;
    this.#abort.abort();
    this.#onChange();
  }
}

// Who is logged in, what the daemon said last, and whether that is still to be believed.

import { get, post, Refusal, remove, request } from "./api.js";
import { Cell } from "./cell.js";
import { readEventStream } from "./event-stream.js";
import { now, pause, setClock } from "./time.js";

/** The daemon beats every 2 s. */
const STALE_AFTER_MS = 6000;
const AGAIN_AFTER_MS = 1500;

/** Undefined until the daemon has said; a refusal where nobody is logged in. */
export const session = new Cell(/** @type {Session | Error | undefined} */ (undefined));

export const status = new Cell(/** @type {ClusterStatus | undefined} */ (undefined));

/** When the daemon was heard last, if that is too long ago. */
export const silentSince = new Cell(/** @type {number | undefined} */ (undefined));

let heard = now();
let lastBeat = "";
let staleSoon = 0;
let listening = new AbortController();

/** Who is logged in; for what is only drawn while somebody is. */
export const me = () => /** @type {Session} */ (session.value);

/** Whether the role of who is logged in includes that one. @param {AccessRole} role */
export function may(role) {
  const rising = ["VIEWER", "OPERATOR", "ADMIN"];
  return rising.indexOf(me().role.toUpperCase()) >= rising.indexOf(role);
}

/** @param {string} [token] without one the cookie has to do */
export async function logIn(token) {
  try {
    // A link that is opened twice is used up, but its session goes on.
    const refusal =
      token &&
      (await post("session", { token }).then(
        () => undefined,
        (e) => e,
      ));
    session.set(await get("session").catch((e) => Promise.reject(refusal || e)));
    listen();
  } catch (refusal) {
    session.set(/** @type {Error} */ (refusal));
  }
}

/** Rejects with the daemon's refusal. @param {string} token @param {boolean} remember */
export async function logInWithToken(token, remember) {
  await post("session", { token, remember });
  // This call fails if the browser has not stored the cookie.
  session.set(await get("session"));
  listen();
}

export async function logOut() {
  await remove("session");
  end(new Error("you have logged out"));
}

/** @param {Error} why */
function end(why) {
  listening.abort();
  clearTimeout(staleSoon);
  session.set(why);
  status.set(undefined);
  silentSince.set(undefined);
}

async function listen() {
  listening.abort();
  const { signal } = (listening = new AbortController());
  while (!signal.aborted) {
    await (me().vms ? poll : readEvents)(signal).catch(() => {});
    if (signal.aborted) return;
    silentSince.set(heard);
    await pause(AGAIN_AFTER_MS);
    // The session may have ended, or its role changed.
    await get("session").then(
      (still) => signal.aborted || session.set(still),
      (e) => !signal.aborted && e instanceof Refusal && [401, 403].includes(e.status) && end(e),
    );
  }
}

/** A token that is limited to VMs gets no events. @param {AbortSignal} ended */
async function poll(ended) {
  for (; !ended.aborted; await pause(AGAIN_AFTER_MS)) {
    const response = await request("status", {
      signal: AbortSignal.any([ended, AbortSignal.timeout(STALE_AFTER_MS)]),
    });
    take("status", await response.text());
  }
}

/** @param {AbortSignal} ended */
async function readEvents(ended) {
  const silent = new AbortController();
  const timer = setTimeout(() => silent.abort(), STALE_AFTER_MS);
  const signal = AbortSignal.any([ended, silent.signal]);
  const response = await request("events", { signal });
  clearTimeout(timer);
  lastBeat = "";
  await readEventStream(response, STALE_AFTER_MS, take);
}

/** @param {string} name @param {string} data */
function take(name, data) {
  if (name === "status") {
    /** @type {ClusterStatus} */
    const told = JSON.parse(data);
    setClock(told.at);
    status.set(told);
    hear();
  } else if (data !== lastBeat) {
    // A beat says when the status was last found unchanged: a daemon may beat and have no answer.
    if (lastBeat) hear();
    lastBeat = data;
  }
}

function hear() {
  heard = now();
  if (silentSince.value) silentSince.set(undefined);
  clearTimeout(staleSoon);
  staleSoon = setTimeout(() => silentSince.set(heard), STALE_AFTER_MS);
}

// Calls of the daemon that served this page.

import { fixesText } from "./commands.js";

/** No foreign page can send this along with our cookie. */
const HEADERS = { "X-Ha-Console": "1" };

/** A little longer than the daemon takes to give a call up. */
const PATIENCE_MS = 50_000;

/** A call that was not answered as wanted, in the daemon's words. */
export class Refusal extends Error {
  /** @param {number} status of HTTP; 0: no answer @param {Partial<ApiError> & { remedy?: string }} error */
  constructor(status, error) {
    super(error.message ?? `the daemon returned HTTP status ${status}`);
    this.status = status;
    this.remedy = error.remedy ?? fixesText(error.fixes ?? []);
    this.code = error.code;
  }
}

/** Returns a successful response, or throws a Refusal. @param {string} path @param {RequestInit} options */
export async function request(path, options) {
  let response;
  try {
    response = await fetch(`/v1/${path}`, {
      signal: AbortSignal.timeout(PATIENCE_MS),
      ...options,
      headers: { ...HEADERS, ...options.headers },
    });
  } catch {
    throw new Refusal(0, { message: "the daemon does not respond" });
  }
  if (!response.ok) throw new Refusal(response.status, await response.json().catch(() => ({})));
  return response;
}

/** @param {string} method @param {string} path @param {object} [body] */
async function call(method, path, body) {
  const response = await request(path, {
    method,
    headers: body && { "Content-Type": "application/json" },
    body: body && JSON.stringify(body),
  });
  return method === "DELETE" ? undefined : response.json();
}

/**
 * @template {keyof Answers} P
 * @param {P} path
 * @param {Record<string, string | number | undefined>} [query]
 * @returns {Promise<Answers[P]>}
 */
export function get(path, query = {}) {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  const text = given
    .map(([name, value]) => `${name}=${encodeURIComponent(String(value))}`)
    .join("&");
  return call("GET", text ? `${path}?${text}` : path);
}

/**
 * @template {keyof Answers} P
 * @param {P} path
 * @param {object} body
 * @param {string} [node] for a route that this node must answer
 * @returns {Promise<Answers[P]>}
 */
export const post = (path, body, node) =>
  call("POST", node ? `${path}?node=${encodeURIComponent(node)}` : path, body);

/** @param {keyof Answers} path */
export const remove = (path) => call("DELETE", path);

/**
 * Uses XMLHttpRequest, because fetch does not report the progress of an upload.
 * @template {keyof Answers} P
 * @param {P} path
 * @param {Record<string, string>} query
 * @param {File} file
 * @param {(sent: number) => void} report
 * @param {AbortSignal} signal
 * @returns {Promise<Answers[P]>}
 */
export function upload(path, query, file, report, signal) {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const xhr = new XMLHttpRequest();
    xhr.open("POST", `/v1/${path}?${new URLSearchParams(query)}`);
    Object.entries({ ...HEADERS, "Content-Type": "application/octet-stream" }).forEach(
      ([name, value]) => xhr.setRequestHeader(name, value),
    );
    xhr.responseType = "json";
    xhr.upload.onprogress = ({ loaded }) => report(loaded);
    xhr.onload = () =>
      xhr.status === 200
        ? resolve(xhr.response)
        : reject(new Refusal(xhr.status, xhr.response ?? {}));
    xhr.onabort = () => reject(new Error("the upload was canceled"));
    xhr.onerror = () =>
      reject(
        new Refusal(0, {
          message: "the upload was interrupted",
          remedy: "The server deletes an incomplete file. Upload the file again.",
        }),
      );
    signal.onabort = () => xhr.abort();
    report(0);
    xhr.send(file);
  });
}

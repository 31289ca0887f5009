// The OVA file of an import. Its upload and its check continue while the dialog is closed.

import { get, post, Refusal, request, upload } from "../base/api.js";
import { Cell } from "../base/cell.js";
import { pause } from "../base/time.js";
import { uploadProgress } from "./image-upload.js";

/**
 * It has a progress until the server has reported the VM or an error.
 * @typedef {object} OvaFile
 * @property {string} label
 * @property {string} [id]
 * @property {import("./image-upload.js").UploadProgress} [progress]
 * @property {OvaSummary} [vm]
 * @property {Error} [error]
 */

/** The server deletes a file about which nobody has asked for an hour. */
const RENEW_EVERY_MS = 30_000;

export const ovaFile = new Cell(/** @type {OvaFile | undefined} */ (undefined));
let control = new AbortController();

addEventListener("beforeunload", (event) => ovaFile.value?.id && event.preventDefault());
addEventListener("pagehide", () => discardOva());

/** If this request is lost, the server deletes the file later. @param {string} id */
const close = (id) =>
  request(`ova?id=${id}`, { method: "DELETE", keepalive: true }).catch(() => {});

/** Leaves the file to the job that reads it. */
export function releaseOva() {
  control.abort();
  ovaFile.set(undefined);
}

export function discardOva() {
  const id = ovaFile.value?.id;
  releaseOva();
  if (id) close(id);
}

/** @param {File | string} source a file to upload, or a path on the server */
export async function openOva(source) {
  discardOva();
  control = new AbortController();
  const { signal } = control;
  const file = source instanceof File ? source : undefined;
  const label = file?.name ?? String(source);
  /** @type {string | undefined} */
  let id;
  const show = (/** @type {Partial<OvaFile>} */ state) =>
    signal.aborted || ovaFile.set({ label, id, ...state });
  const checking = { progress: { text: "Checking the file. A large one takes several minutes." } };
  try {
    show(checking);
    // A browser shows the refusal of an upload only after it has sent the whole file.
    ({ id } = await post("ova", file ? { bytes: file.size } : { path: source }));
    signal.throwIfAborted();
    show(checking);
    const report = (/** @type {number} */ sent) =>
      file && show({ progress: uploadProgress(file, sent) });
    await Promise.all([
      file &&
        upload("ova/upload", { id }, file, report, signal).then(
          () => ovaFile.value?.vm || show(checking),
        ),
      follow(id, (vm) => show({ vm }), signal),
    ]);
  } catch (error) {
    // The server keeps a file that a job reads.
    if (id) close(id);
    if (signal.aborted) return;
    control.abort();
    ovaFile.set({ label, error: /** @type {Error} */ (error) });
  }
}

/** @param {string} id @param {(vm: OvaSummary) => void} found @param {AbortSignal} signal */
async function follow(id, found, signal) {
  while (!signal.aborted) {
    // A short loss of the network must not cost the upload.
    const state = await get("ova", { id }).catch((refusal) => {
      if (refusal.status && refusal.code !== "daemon-busy") throw refusal;
    });
    if (state?.error) throw new Refusal(0, state.error);
    if (state?.vm) found(state.vm);
    await pause(state?.vm ? RENEW_EVERY_MS : 1000);
  }
}

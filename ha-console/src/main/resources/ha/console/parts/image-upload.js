// Uploads a file to the image library, and follows the job that copies it to the other servers.

import { useAnswer } from "../base/answer.js";
import { get, post, Refusal } from "../base/api.js";
import { el, h, useEffect, useRef, useState } from "../base/dom.js";
import { me } from "../base/live.js";
import { pause } from "../base/time.js";
import { field } from "./command-dialog.js";
import { refused } from "./panel.js";
import { signed } from "./signs.js";

export const listImages = () => get("images").then(({ images }) => images);

/** It has no form of its own, so it can be part of one. @param {(name: string) => void} onAdded */
export const imageUpload = (onAdded) => h(ImageUpload, { onAdded });

/** @param {number} bytes */
export function fileSize(bytes) {
  const power = Math.min(3, Math.max(1, Math.floor(Math.log2(bytes || 1) / 10)));
  return `${Number((bytes / 1024 ** power).toFixed(1))} ${"KMG"[power - 1]}iB`;
}

/** @typedef {{ text: string, fraction?: number, uploading?: boolean }} UploadProgress */

/** @param {{ onAdded: (name: string) => void }} props */
function ImageUpload({ onAdded }) {
  const limit = useAnswer(() => get("images")).answer?.maxBytes;
  const [file, setFile] = useState(/** @type {File | undefined} */ (undefined));
  const [name, setName] = useState("");
  const [sha256, setSha256] = useState("");
  const [progress, setProgress] = useState(/** @type {UploadProgress | undefined} */ (undefined));
  const [result, setResult] = useState(/** @type {string | Error} */ (""));
  const chooser = useRef(/** @type {HTMLInputElement | null} */ (null));
  const control = useRef(new AbortController());
  const newest = useRef(onAdded);
  newest.current = onAdded;
  useEffect(() => () => control.current.abort(), []);
  const onChange = () => {
    const chosen = chooser.current?.files?.[0];
    setFile(chosen);
    setName(
      chosen?.name.replace(/[^\w.-]+/g, "-").replace(/\.\w+$/, (end) => end.toLowerCase()) ?? "",
    );
    setResult("");
  };
  const start = async () => {
    if (!file) return;
    const image = { name: name.trim(), sha256: sha256.trim() || undefined };
    control.current = new AbortController();
    setResult("");
    try {
      const warnings = await add(file, image, setProgress, control.current.signal);
      setResult([`${image.name} was added.`, ...warnings].join(" "));
      setFile(undefined);
      setSha256("");
      if (chooser.current) chooser.current.value = "";
      newest.current(image.name);
    } catch (error) {
      setResult(/** @type {Error} */ (error));
    }
    setProgress(undefined);
  };
  const button = (/** @type {string} */ label, /** @type {() => void} */ onClick) =>
    el("button", { type: "button", onClick }, label);
  return el(
    "div.upload",
    el(
      "label.field",
      el("span", `ISO or disk image${limit ? `, at most ${fileSize(limit)}` : ""}`),
      el("input", { type: "file", ref: chooser, onChange, disabled: !!progress }),
    ),
    file &&
      !progress && [
        field("Name, ending in the format, such as .iso or .qcow2", name, setName),
        field("Expected SHA-256 checksum (optional)", sha256, setSha256),
        button("Upload", start),
      ],
    progress && [
      el("label.field", el("span", progress.text), el("progress", { value: progress.fraction })),
      progress.uploading && button("Cancel the upload", () => control.current.abort()),
    ],
    el(
      "div",
      { role: "status" },
      result instanceof Error ? refused(result) : result && el("p", signed("ok", result)),
    ),
  );
}

/**
 * Starts with a dry run, because a browser shows a refusal only after it has sent the whole file.
 * @param {File} file
 * @param {{ name: string, sha256?: string }} image
 * @param {(progress: UploadProgress) => void} report
 * @param {AbortSignal} signal
 */
async function add(file, image, report, signal) {
  report({ text: "Checking the servers" });
  const upload = { bytes: file.size };
  const request = { type: "AddImage", ...image, node: me().node, upload, setUpSsh: true };
  await post("jobs/start", { request, dryRun: true, reason: "" });
  signal.throwIfAborted();
  const { job, warnings } = await send(file, image, report, signal);
  if (job) await follow(job.id, report, signal);
  return warnings;
}

/**
 * Uses XMLHttpRequest, because fetch does not report the progress of an upload.
 * @param {File} file
 * @param {{ name: string, sha256?: string }} image
 * @param {(progress: UploadProgress) => void} report
 * @param {AbortSignal} signal
 * @returns {Promise<Answers["jobs/start"]>}
 */
function send(file, { name, sha256 }, report, signal) {
  return new Promise((resolve, reject) => {
    const xhr = new XMLHttpRequest();
    const show = (/** @type {number} */ sent) =>
      report({
        text: `Uploading: ${fileSize(sent)} of ${fileSize(file.size)}. Keep this page open.`,
        fraction: sent / file.size,
        uploading: sent < file.size,
      });
    xhr.open(
      "POST",
      `/v1/images/upload?${new URLSearchParams(sha256 ? { name, sha256 } : { name })}`,
    );
    xhr.setRequestHeader("X-Ha-Console", "1");
    xhr.setRequestHeader("Content-Type", "application/octet-stream");
    xhr.responseType = "json";
    xhr.upload.onprogress = ({ loaded }) => show(loaded);
    xhr.onload = () =>
      xhr.status === 200
        ? resolve(xhr.response)
        : reject(new Refusal(xhr.status, xhr.response ?? {}));
    xhr.onabort = () => reject(new Error("the upload was canceled"));
    xhr.onerror = () =>
      reject(
        new Refusal(0, {
          message: "the upload was interrupted",
          remedy:
            "The server deletes an incomplete file. Check the list, and upload the file again.",
        }),
      );
    signal.onabort = () => xhr.abort();
    show(0);
    xhr.send(file);
  });
}

/** @param {number} id @param {(progress: UploadProgress) => void} report @param {AbortSignal} signal */
async function follow(id, report, signal) {
  for (;;) {
    // The job continues during a change of the leader, so a failed query is repeated.
    const answer = await get("jobs").catch(() => undefined);
    signal.throwIfAborted();
    const job = answer?.jobs.find((one) => one.id === id);
    if (job?.state === "DONE") return;
    if (answer && job?.state !== "RUNNING" && job?.state !== "ROLLING_BACK") {
      const causes = job?.failures.map(({ node, cause }) =>
        node ? `on ${node}: ${cause}` : cause,
      );
      throw new Error(`the image was not added: ${causes?.join("; ") || "its job was canceled"}`);
    }
    report({
      text: `Verifying the file, and copying it to the other servers (job ${id})`,
      fraction: job && (job.position + (job.percent ?? 0) / 100) / job.plan.steps.length,
    });
    await pause(1000);
  }
}

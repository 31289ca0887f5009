// Uploads a file to the image library, and follows the job that copies it to the other servers.

import { askAgain, useOnce } from "../base/answer.js";
import { get, post, Refusal, upload } from "../base/api.js";
import { Cell } from "../base/cell.js";
import { el, useEffect, useRef, useState } from "../base/dom.js";
import { me } from "../base/live.js";
import { address } from "../base/route.js";
import { size } from "../base/sizes.js";
import { pause } from "../base/time.js";
import { field } from "./command-dialog.js";
import { failureText, isActive } from "./jobs.js";
import { refused } from "./panel.js";
import { signed } from "./signs.js";

export const listImages = () => get("images").then(({ images }) => images);

export const isOva = (/** @type {string} */ name) => /\.ov[af]$/i.test(name);
export const OVA_ADVICE = "an OVA contains a whole VM; use Import on the VMs page";

/** @typedef {{ text: string, fraction?: number, uploading?: boolean }} UploadProgress */

// An upload continues while the user visits other pages.
const running = new Cell(/** @type {UploadProgress | undefined} */ (undefined));
const outcome = new Cell(/** @type {string | Error} */ (""));
const forms = new Cell(0);
let control = new AbortController();
addEventListener("beforeunload", (event) => running.value?.uploading && event.preventDefault());

/** @param {string | Error} result */
const resultText = (result) =>
  result instanceof Error ? refused(result) : result && el("p", signed("ok", result));

/** Shows the upload while its form is closed. */
export function UploadNotice() {
  const [progress, result, open] = [running.use(), outcome.use(), forms.use()];
  if (open || (!progress && !result)) return null;
  return el(
    "div.truth",
    progress
      ? el("a", { href: address("images") }, progress.text)
      : [resultText(result), el("button", { onClick: () => outcome.set("") }, "Dismiss")],
  );
}

/** It has no form of its own, so it can be part of one. @param {{ onAdded: (name: string) => void }} props */
export function ImageUpload({ onAdded }) {
  const limit = useOnce(() => get("images")).answer?.maxBytes;
  const [file, setFile] = useState(/** @type {File | undefined} */ (undefined));
  const [name, setName] = useState("");
  const [sha256, setSha256] = useState("");
  const [progress, result] = [running.use(), outcome.use()];
  const chooser = useRef(/** @type {HTMLInputElement | null} */ (null));
  const newest = useRef(onAdded);
  newest.current = onAdded;
  useEffect(() => {
    forms.set(forms.value + 1);
    return () => (outcome.set(""), forms.set(forms.value - 1));
  }, []);
  const onChange = () => {
    const chosen = chooser.current?.files?.[0];
    const ova = isOva(chosen?.name ?? "");
    setFile(ova ? undefined : chosen);
    setName(
      chosen?.name.replace(/[^\w.-]+/g, "-").replace(/\.\w+$/, (end) => end.toLowerCase()) ?? "",
    );
    outcome.set(ova ? new Error(OVA_ADVICE) : "");
  };
  const start = async () => {
    if (!file) return;
    const image = { name: name.trim(), sha256: sha256.trim() || undefined };
    control = new AbortController();
    outcome.set("");
    try {
      const warnings = await add(file, image, (next) => running.set(next), control.signal);
      outcome.set([`${image.name} was added.`, ...warnings].join(" "));
      setFile(undefined);
      setSha256("");
      if (chooser.current) chooser.current.value = "";
      newest.current(image.name);
    } catch (error) {
      outcome.set(/** @type {Error} */ (error));
    }
    running.set(undefined);
  };
  // Enter would otherwise submit the surrounding form.
  const onKeyDown = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== "Enter" || /** @type {HTMLInputElement} */ (event.target).type !== "text")
      return;
    event.preventDefault();
    start();
  };
  const button = (/** @type {string} */ label, /** @type {() => void} */ onClick) =>
    el("button", { type: "button", onClick }, label);
  return el(
    "div.upload.stack",
    { onKeyDown },
    el(
      "label.field",
      el("span", `ISO or disk image${limit ? `, at most ${size(limit)}` : ""}`),
      el("input", { type: "file", ref: chooser, onChange, disabled: !!progress }),
    ),
    file &&
      !progress && [
        field("Name, ending in the format, such as .iso or .qcow2", name, setName),
        field("Expected SHA-256 checksum (optional)", sha256, setSha256),
        button("Upload", start),
      ],
    progress && [
      progressBar(progress),
      progress.uploading && button("Cancel the upload", () => control.abort()),
    ],
    el("div", { role: "status" }, resultText(result)),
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
  const request = { type: "AddImage", ...image, node: me().node, setUpSsh: true };
  await post("jobs/start", {
    request: { ...request, upload: { bytes: file.size } },
    dryRun: true,
    reason: "",
  });
  const { name, sha256 } = image;
  const { job, warnings } = await upload(
    "images/upload",
    sha256 ? { name, sha256 } : { name },
    file,
    (sent) => report(uploadProgress(file, sent)),
    signal,
  );
  askAgain();
  if (job) await follow(job.id, report, signal);
  return warnings;
}

/** @param {File} file @param {number} sent @returns {UploadProgress} */
export const uploadProgress = (file, sent) => ({
  text: `Uploading: ${size(sent)} of ${size(file.size)}. Keep the console open.`,
  fraction: sent / file.size,
  uploading: sent < file.size,
});

/** @param {UploadProgress} progress */
export const progressBar = ({ text, fraction }) =>
  el("label.field", el("span", text), el("progress", { value: fraction }));

/** @param {number} id @param {(progress: UploadProgress) => void} report @param {AbortSignal} signal */
async function follow(id, report, signal) {
  for (;;) {
    // The job continues during a change of the leader, so a failed query is repeated.
    const answer = await get("jobs").catch(() => undefined);
    signal.throwIfAborted();
    const job = answer?.jobs.find((one) => one.id === id);
    if (job?.state === "DONE") return;
    if (job && !isActive(job)) {
      const causes = job.failures.map(failureText).join(" ");
      throw new Refusal(0, {
        message: "the image was not added",
        remedy: causes || "Its job was canceled.",
      });
    }
    // This node may not know a new job yet, and the cluster forgets old ones.
    if (!job && answer?.jobs.some((one) => one.id > id))
      throw new Error(`the result of job ${id} is no longer known; check the list of images`);
    report({
      text: `Verifying the file, and copying it to the other servers (job ${id})`,
      fraction: job && (job.position + (job.percent ?? 0) / 100) / job.plan.steps.length,
    });
    await pause(1000);
  }
}

// Jobs with their steps. Kinds and actions are shown by name, so new ones need no change here.

import { post } from "../base/api.js";
import { capital, el, h, useState } from "../base/dom.js";
import { may, silentSince } from "../base/live.js";
import { ago } from "../base/time.js";
import { uncertain } from "./command-dialog.js";
import { dialogButton } from "./config-editor.js";
import { closeButton, Modal } from "./modal.js";
import { answered, nothing, refused } from "./panel.js";
import { signed } from "./signs.js";

/** @param {string} constant */
const words = (constant) =>
  constant
    .toLowerCase()
    .replaceAll("_", " ")
    .replace(/\b(vm|ssh)\b/, (word) => word.toUpperCase());

/** @param {Job} job */
const isActive = ({ state }) => state === "RUNNING" || state === "ROLLING_BACK";

/** @param {JobStep} step */
export const stepText = ({ action, nodes }) =>
  capital(words(action)) + (nodes.length ? ` (${nodes.join(", ")})` : "");

/** @param {{ asked: import("../base/answer.js").Asked<Answers["jobs"]> }} props */
export function Jobs({ asked }) {
  return answered(asked, ({ jobs }) =>
    jobs.length
      ? el("ul.plain", jobs.map((job) => h(JobItem, { key: job.id, job })).reverse())
      : nothing("No jobs have run."),
  );
}

/** @param {{ job: Job }} props */
function JobItem({ job }) {
  const [canceling, setCanceling] = useState(false);
  const { id, plan, state, position, percent } = job;
  const active = isActive(job);
  const steps = state === "ROLLING_BACK" ? plan.rollback : plan.steps;
  const subject = plan.target ?? plan.vm ?? plan.detail?.subject;
  const name = subject?.name ?? plan.volumes.map((v) => v.name).join(", ");
  const title = `Job ${id}: ${words(plan.kind)} ${name}`.trimEnd();
  const progress = active
    ? `, step ${position + 1} of ${steps.length}${percent == null ? "" : `, ${percent}%`}`
    : "";
  const mark = (/** @type {number} */ i) =>
    state === "DONE" || (active && i < position)
      ? " · done"
      : active && i === position && " · in progress";
  return el(
    "li",
    signed(
      active ? "busy" : state === "DONE" ? "ok" : "bad",
      el("strong", title),
      ` · ${words(state)}${progress}`,
    ),
    el(
      "span.aside",
      `${job.author} · `,
      ago(job.started),
      job.canceledBy && ` · canceled by ${job.canceledBy}`,
    ),
    job.failures.map(({ node, cause }) => el("p", node && `On ${node}: `, cause)),
    el(
      "details",
      el("summary", "Steps"),
      el(
        "ol",
        steps.map((step, i) => el("li", stepText(step), mark(i))),
      ),
    ),
    may("ADMIN") &&
      state === "RUNNING" &&
      !job.canceledBy &&
      dialogButton(`Cancel job ${id}`, () => setCanceling(true)),
    canceling && h(CancelDialog, { job, onClose: () => setCanceling(false) }),
  );
}

/** True while a rollback or a restore writes to the disks. @param {Job} job */
function isOverwriting({ plan, position }) {
  const done = plan.steps.slice(0, position).map((step) => step.action);
  return done.includes("BEGIN_OVERWRITE") && !done.includes("END_OVERWRITE");
}

/** @param {{ job: Job, onClose: () => void }} props */
function CancelDialog({ job, onClose }) {
  const { id } = job;
  const [refusal, setRefusal] = useState(/** @type {Error | undefined} */ (undefined));
  const onClick = (/** @type {MouseEvent} */ event) =>
    event.detail < 2 &&
    post("jobs/cancel", { id, force: false }).then(onClose, (e) => setRefusal(uncertain(e)));
  return h(
    Modal,
    { title: `Cancel job ${id}?`, onClose },
    isOverwriting(job)
      ? el(
          "p.grave",
          "The disks stay half written. Nothing can use them until a rollback or a restore is complete.",
        )
      : el("p", "The job stops, and the cluster undoes its changes if that is still possible."),
    el("div", { role: "alert" }, refusal && refused(refusal)),
    el(
      "div.buttons",
      closeButton("Close"),
      el("button.grave", { onClick, disabled: !!silentSince.value }, "Cancel the job"),
    ),
  );
}

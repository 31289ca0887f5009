// Jobs with their steps. The daemon has the sentences, so a new action needs no change here.

import { useOnce } from "../base/answer.js";
import { get, post } from "../base/api.js";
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
export const isActive = ({ state }) => state === "RUNNING" || state === "ROLLING_BACK";

/** The status does not show a job's progress. @param {Job[]} jobs */
export const jobInterval = (jobs) => (jobs.some(isActive) ? 1000 : undefined);

/** The name of the job's VM, or of what it backs up or restores. @param {Job} job */
export const subjectOf = ({ plan }) => (plan.target ?? plan.vm ?? plan.detail?.subject)?.name;

/** @param {Job} job */
export const isImageJob = ({ plan }) => plan.kind.endsWith("_IMAGE");

/** @param {Job["failures"][0]} failure */
export const failureText = ({ node, cause }) => (node ? `On ${node}: ${cause}` : cause);

/** @param {Job} job */
export function jobTitle(job) {
  const name =
    subjectOf(job) ?? job.plan.detail?.name ?? job.plan.volumes.map((v) => v.name).join(", ");
  return `Job ${job.id}: ${words(job.plan.kind)} ${name}`.trimEnd();
}

/** @type {Promise<Answers["jobs/actions"]> | undefined} */
let sentences;

const loadSentences = () =>
  (sentences ??= get("jobs/actions").catch((refusal) => {
    sentences = undefined;
    throw refusal;
  }));

/** Returns a function that describes a step as hactl does. A newer leader may know more actions. */
function useStepText() {
  const actions = useOnce(loadSentences).answer?.actions;
  return (/** @type {JobStep} */ { action, volume, nodes, disk }) => {
    const known = actions?.find((one) => one.action === action);
    const subject = disk == null ? volume : `disk ${disk} of ${volume}`;
    const where = nodes.join(known?.onOneNode ? " or " : " and ");
    const text = known?.text.replaceAll("%s", subject) ?? words(action);
    return capital(text) + (where && ` (${where})`);
  };
}

/** @param {{ steps: JobStep[], mark?: (index: number) => Content }} props */
export function Steps({ steps, mark }) {
  const stepText = useStepText();
  return el(
    "ol",
    steps.map((step, i) => el("li", stepText(step), mark?.(i))),
  );
}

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
  const stepText = useStepText();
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
      el("strong", jobTitle(job)),
      ` · ${words(state)}${progress}`,
    ),
    el(
      "span.aside",
      `${job.author} · `,
      ago(job.started),
      job.canceledBy && ` · canceled by ${job.canceledBy}`,
    ),
    active && steps[position] && el("p", stepText(steps[position])),
    job.result?.pending?.map((reason) => el("p", signed("doubtful", capital(reason)))),
    job.failures.map((failure) => el("p", failureText(failure))),
    el("details", el("summary", "Steps"), h(Steps, { steps, mark })),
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

// A form that starts a job. It shows the result of a dry run first.

import { post } from "../base/api.js";
import { el, h, useEffect, useRef, useState } from "../base/dom.js";
import { silentSince } from "../base/live.js";
import { field, uncertain } from "./command-dialog.js";
import { diff } from "./config-editor.js";
import { Steps } from "./jobs.js";
import { closeButton } from "./modal.js";
import { nothing, refused } from "./panel.js";
import { signed } from "./signs.js";

/** A request with the keys of `hactl vm set`. @param {string} name @param {Record<string, string | undefined>} set @param {string[]} unset */
export const changeVm = (name, set, unset = []) => ({
  type: "ChangeVm",
  name,
  set,
  unset,
  restart: false,
});

/**
 * @param {object} props
 * @param {Content} [props.fields]
 * @param {object} props.request
 * @param {(request: object) => Promise<PlannedRequest>} [props.prepare] turns the input into the job's request
 * @param {string | false} [props.problem] why the input is invalid
 * @param {string} props.action the label of the button after the preview
 * @param {string} [props.confirm] the name to type, for a job that deletes data
 * @param {() => void} props.onStarted
 */
export function JobForm({ fields, request, prepare, problem, action, confirm, onStarted }) {
  const [reason, setReason] = useState("");
  const [typed, setTyped] = useState("");
  const [plan, setPlan] = useState(
    /** @type {Answers["jobs/start"] & { of: string, request: object } | undefined} */ (undefined),
  );
  const [sent, setSent] = useState(/** @type {boolean | Error} */ (false));
  const buttons = useRef(/** @type {HTMLElement | null} */ (null));
  // In a long form, the preview or the refusal would appear out of sight.
  useEffect(() => {
    if (plan || sent instanceof Error) buttons.current?.scrollIntoView({ block: "nearest" });
  }, [plan, sent]);
  // A change of any input invalidates the preview.
  const previewed = plan?.of === JSON.stringify(request) && plan;
  const ready = sent !== true && !silentSince.value && !(previewed && confirm && typed !== confirm);
  const dryRun = async () => {
    const planned = (await prepare?.(request)) ?? { request, warnings: [] };
    const answer = await post("jobs/start", { request: planned.request, dryRun: true, reason });
    const warnings = [...planned.warnings, ...answer.warnings];
    setPlan({ ...answer, warnings, request: planned.request, of: JSON.stringify(request) });
    setSent(false);
  };
  const start = (/** @type {{ request: object, preview?: string }} */ { request, preview }) =>
    post("jobs/start", { request, dryRun: false, reason, preview }).then(onStarted);
  const onSubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!ready) return;
    if (problem) return setSent(new Error(problem));
    setSent(true);
    (previewed ? start(previewed) : dryRun()).catch((refusal) => {
      if (refusal.code === "configuration-conflict") setPlan(undefined);
      setSent(previewed ? uncertain(refusal) : refusal);
    });
  };
  const onClick = (/** @type {MouseEvent} */ event) => event.detail > 1 && event.preventDefault();
  return el(
    "form",
    { onSubmit },
    fields,
    previewed &&
      el(
        "div.preview",
        { tabIndex: 0, role: "group", "aria-label": "Effect" },
        previewed.warnings.map((warning) => el("p", signed("doubtful", warning))),
        previewed.changes?.map(({ text }) => el("p", `The job will ${text}.`)),
        previewed.job
          ? h(Steps, { steps: previewed.job.plan.steps })
          : nothing("Nothing needs to change."),
        previewed.diff && diff(previewed.diff),
      ),
    field("Reason, for the history (optional)", reason, setReason),
    confirm && previewed && field(["Type ", el("strong", confirm), " to confirm"], typed, setTyped),
    el("div", { role: "alert" }, sent instanceof Error && refused(sent)),
    el(
      "div.buttons",
      { ref: buttons },
      closeButton("Cancel"),
      el(
        "button.primary",
        { class: confirm && "grave", disabled: !ready, onClick },
        previewed ? action : "Preview",
      ),
    ),
  );
}

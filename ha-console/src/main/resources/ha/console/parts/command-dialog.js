// A command before it is given: what it means, what it would cause, and its line of hactl.

import { useAnswer } from "../base/answer.js";
import { post, Refusal } from "../base/api.js";
import { shellLine } from "../base/commands.js";
import { counted, el, h, useState } from "../base/dom.js";
import { silentSince } from "../base/live.js";
import { duration, HOUR_MS, now, rough } from "../base/time.js";
import { closeButton, Modal } from "./modal.js";
import { considered, line } from "./offer.js";
import { Alone, answered, choice, nothing, refused } from "./panel.js";
import { expectMigrations, Progress } from "./progress.js";
import { signed } from "./signs.js";

/** @typedef {import("./progress.js").Accepted} Accepted */

const ENDS = ["never", "1h", "4h", "24h"];

/** @param {{ status: ClusterStatus }} props */
export function CommandDialog({ status }) {
  const command = considered.use();
  return (
    command &&
    h(
      Modal,
      { title: command.title, onClose: () => considered.set(undefined) },
      h(Alone, {}, h(Steps, { command, status })),
    )
  );
}

/** @param {{ command: Command, status: ClusterStatus }} props */
function Steps({ command, status }) {
  const [accepted, onAccepted] = useState(/** @type {Accepted | undefined} */ (undefined));
  return accepted
    ? h(Progress, { accepted, command, status })
    : h(Form, { command, status, onAccepted });
}

/** @param {{ command: Command, status: ClusterStatus, onAccepted: (accepted: Accepted) => void }} props */
function Form({ command, status, onAccepted }) {
  const [reason, setReason] = useState("");
  const [end, setEnd] = useState("never");
  const [typed, setTyped] = useState("");
  const [sent, setSent] = useState(/** @type {boolean | Error} */ (false));
  const unforeseeable = command.withoutLeader && !status.leader;
  const preview = useAnswer(async () =>
    unforeseeable
      ? null
      : post("orders/preview", { order: { ...command.order, reason: "preview" } }),
  );
  const name = command.typed ?? confirmingName(command, preview.answer);
  const meant = !name || (typed === name && reason.trim() !== "");
  const ready = preview.answer !== undefined && meant && sent !== true && !silentSince.value;

  const onSubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!ready) return;
    setSent(true);
    const until = end === "never" ? undefined : new Date(now() + parseInt(end) * HOUR_MS);
    const order = { ...command.order, reason, until };
    const down = preview.answer?.downtime.map(({ resource }) => resource);
    // A longer list could exceed the limits of a request.
    const acceptedDowntime = down && down.length <= 200 ? down : undefined;
    const failedMigrations = await expectMigrations(preview.answer?.steps ?? []);
    post("orders", { order, acceptedDowntime }).then(
      (accepted) => onAccepted({ ...accepted, failedMigrations }),
      (e) => setSent(uncertain(e)),
    );
  };
  // The second click of a double click on the button that opened this may fall here.
  const onClick = (/** @type {MouseEvent} */ event) => event.detail > 1 && event.preventDefault();

  return el(
    "form",
    { onSubmit },
    el("p", { class: name ? "grave" : "faint" }, command.meaning),
    el(
      "div.preview",
      { "aria-live": "polite", tabIndex: 0, role: "group", "aria-label": "Effect" },
      answered(preview, effect),
    ),
    field(
      name ? "Reason, for the history (required)" : "Reason, for the history (optional)",
      reason,
      setReason,
    ),
    command.expires && el("div.field", "Expires after", choice("Expires after", ENDS, end, setEnd)),
    name && field(["Type ", el("strong", name), " to confirm"], typed, setTyped),
    el(
      "div.field",
      "Equivalent command",
      line(
        shellLine([
          ...command.line,
          ...(end === "never" ? [] : ["--until", end]),
          ...(reason ? ["--reason", reason] : []),
        ]),
      ),
    ),
    el("div", { role: "alert" }, sent instanceof Error && refused(sent)),
    el(
      "div.buttons",
      closeButton("Cancel"),
      el("button.primary", { class: name && "grave", disabled: !ready, onClick }, command.title),
    ),
  );
}

/**
 * The name to type if the command leaves a VM off that it does not name.
 * @param {Command} command @param {PlanSummary | null | undefined} plan
 */
function confirmingName({ order }, plan) {
  const vm = plan?.leftOff?.[0]?.vm;
  return vm && (order.node ?? order.resource ?? vm);
}

/** An order without an answer may have been taken. @param {Refusal} refusal */
export const uncertain = (refusal) =>
  refusal.status
    ? refusal
    : new Refusal(0, {
        message: refusal.message,
        remedy: "The cluster may still have accepted the command. Check the timeline.",
      });

/** @param {Content} label @param {string} value @param {(text: string) => void} change */
export const field = (label, value, change) =>
  el(
    "label.field",
    el("span", label),
    el("input", {
      value,
      autocomplete: "off",
      autocapitalize: "off",
      spellcheck: false,
      onInput: (/** @type {{ currentTarget: HTMLInputElement }} */ e) =>
        change(e.currentTarget.value),
    }),
  );

/** @param {PlanSummary | null} plan */
export function effect(plan) {
  if (!plan) return nothing("No preview is available, because the cluster has no leader.");
  const away = plan.downtime.map(({ resource, estimate }) => {
    const ms = duration(estimate);
    return ms ? `${resource} (about ${rough(Math.max(ms, 1000))})` : resource;
  });
  return [
    plan.steps.map(({ effect }) => effect && el("p", el("strong", effect))),
    plan.risks.map((risk) => el("p", signed("doubtful", el("strong", risk)))),
    plan.warnings?.map((warning) => el("p", signed("doubtful", warning))),
    // Not shortened, because a VM could otherwise be hidden behind the replicas of its volume.
    away.length > 0 && el("p", el("strong", "Expected downtime: "), away.join(", ")),
    el(
      "h3",
      plan.steps.length
        ? `Planned actions: ${counted(plan.steps.length, "step")}`
        : "Planned actions",
    ),
    plan.steps.length
      ? el("ul.plain", plan.steps.map(step))
      : nothing("No resource is started, stopped or moved."),
  ];
}

/** @param {PlanSummary["steps"][0]} step */
function step({ action, subject, from, to, reason }) {
  const way =
    from && to && from !== to ? ` from ${from} to ${to}` : from || to ? ` on ${from ?? to}` : "";
  return el(
    "li",
    signed(
      "next",
      `${action} `,
      el("strong", subject),
      way,
      el("span.faint", reason && ` · ${reason}`),
    ),
  );
}

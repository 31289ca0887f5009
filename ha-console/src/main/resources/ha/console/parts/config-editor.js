// Editing and rolling back the configuration. Only a previewed text can be applied.

import { useAnswer } from "../base/answer.js";
import { get, post } from "../base/api.js";
import { Cell } from "../base/cell.js";
import { capital, el, h, useRef, useState } from "../base/dom.js";
import { silentSince } from "../base/live.js";
import { effect, field, uncertain } from "./command-dialog.js";
import { closeButton, Modal } from "./modal.js";
import { codeTag } from "./offer.js";
import { answered, nothing, refused } from "./panel.js";
import { signed } from "./signs.js";

/** @typedef {NonNullable<Answers["config/apply"]["losses"]>[number]} ConfigLoss */
/** @typedef {{ base: number, original: string, yaml: string }} Draft */
/** @typedef {{ title: string, file: string, yaml: string, base: number, reason: string }} Change */

/** The edit in progress. It is kept outside the page, so it survives navigation and a new login. */
export const draft = new Cell(/** @type {Draft | undefined} */ (undefined));

const isModified = () => draft.value?.yaml !== draft.value?.original;
addEventListener("beforeunload", (event) => isModified() && event.preventDefault());

/** @param {string} label @param {() => void} onClick */
export const dialogButton = (label, onClick) =>
  el(
    "button",
    { type: "button", "aria-haspopup": "dialog", disabled: !!silentSince.value, onClick },
    `${label}…`,
  );

/** @param {{ edit: Draft, revision: number }} props */
export function Editor({ edit, revision }) {
  const [dialog, setDialog] = useState("");
  const area = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const onClose = () => setDialog("");
  const discard = () => draft.set(undefined);
  const lines = edit.yaml.split("\n");
  const showLine = (/** @type {number} */ line) => {
    document.querySelector("dialog")?.close();
    const start = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
    area.current?.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
    area.current?.focus();
    document.querySelector(`.editor span:nth-child(${line})`)?.scrollIntoView({ block: "center" });
  };
  const { yaml, base } = edit;
  const change = { title: "Apply the configuration", file: "cluster.yaml", yaml, base, reason: "" };
  return [
    el(
      "div",
      { role: "alert" },
      revision > base &&
        !dialog &&
        el(
          "p.grave",
          `The configuration has changed to revision ${revision}, so this edit cannot be applied. `,
          "Copy your changes, discard this edit, and edit the current revision.",
        ),
    ),
    el(
      "div.editor",
      el(
        "div",
        { "aria-hidden": "true" },
        lines.map((_, i) => el("span", i + 1)),
      ),
      el("textarea", {
        ref: area,
        "aria-label": "Configuration text",
        value: yaml,
        rows: lines.length + 1,
        wrap: "off",
        autocapitalize: "off",
        spellcheck: false,
        onInput: (/** @type {{ currentTarget: HTMLTextAreaElement }} */ e) =>
          draft.set({ ...edit, yaml: e.currentTarget.value }),
      }),
    ),
    el(
      "div.buttons",
      el(
        "button",
        { onClick: () => (isModified() ? setDialog("discard") : discard()) },
        "Discard…",
      ),
      dialogButton("Check and preview", () => setDialog("preview")),
    ),
    dialog === "preview" &&
      h(
        Modal,
        { title: change.title, onClose },
        h(Review, { change, showLine, onApplied: discard }),
      ),
    dialog === "discard" &&
      h(
        Modal,
        { title: "Discard your changes?", onClose },
        el(
          "div.buttons",
          closeButton("Keep editing"),
          el("button.grave", { onClick: discard }, "Discard changes"),
        ),
      ),
  ];
}

/** @param {{ to: number, base: number, onClose: () => void }} props */
export function Rollback({ to, base, onClose }) {
  const title = `Roll back to revision ${to}`;
  // The daemon recognizes a rollback by this file name.
  const change = { title, base, file: `revision ${to}`, reason: `rollback to revision ${to}` };
  const asked = useAnswer(() => get("config", { revision: to }));
  return h(
    Modal,
    { title, onClose },
    answered(asked, ({ yaml }) => h(Review, { change: { ...change, yaml }, onApplied: onClose })),
    !asked.answer && el("div.buttons", closeButton("Cancel")),
  );
}

/** @param {{ change: Change, showLine?: (line: number) => void, onApplied: () => void }} props */
export function Review({ change, showLine, onApplied }) {
  const [reason, setReason] = useState("");
  const [sent, setSent] = useState(/** @type {boolean | Error} */ (false));
  const form = useRef(/** @type {HTMLElement | null} */ (null));
  const [typed, setTyped] = useState(/** @type {Record<string, string>} */ ({}));
  const { file, yaml, base } = change;
  const send = (/** @type {boolean} */ dryRun, /** @type {object} */ more = {}) =>
    post("config/apply", {
      file,
      yaml,
      base,
      dryRun,
      reason: [change.reason, reason].filter(Boolean).join(": "),
      ...more,
    });
  const preview = useAnswer(() => send(true));
  const { answer } = preview;
  const losses = answer?.diff && !firstError(answer) ? (answer.losses ?? [UNCHECKED]) : [];
  const confirmed = losses.every((loss) => typed[keyOf(loss)]?.trim() === loss.name);
  const ready =
    answer?.diff && !firstError(answer) && confirmed && sent !== true && !silentSince.value;
  const onSubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!ready) return;
    setSent(true);
    try {
      for (const vm of answer.vms ?? []) if (vm.edited) await validateVm(vm.name, yaml);
    } catch (refusal) {
      return setSent(/** @type {Error} */ (refusal));
    }
    if (!form.current) return; // The user canceled during the validation.
    send(false, {
      // A leader of an older version may have taken over, and would keep nothing in a rollback.
      yaml: answer.kept?.yaml ?? yaml,
      removeVms: losses.filter((loss) => loss.kind === "VM").map((loss) => loss.name),
      allowLoss: losses.filter((loss) => loss.kind !== "VM").map((loss) => loss.name),
      displace: answer.plan.leftOff?.filter((off) => off.displaced).map((off) => off.vm),
    }).then(
      (result) => {
        const error = firstError(result);
        if (error) setSent(new Error(error.message));
        else onApplied();
      },
      (refusal) => setSent(uncertain(refusal)),
    );
  };
  // The second click of a double click on the button that opened the dialog may land here.
  const onClick = (/** @type {MouseEvent} */ event) => event.detail > 1 && event.preventDefault();
  return el(
    "form",
    { onSubmit, ref: form },
    el(
      "div.preview",
      { "aria-live": "polite", tabIndex: 0, role: "group", "aria-label": "Effect" },
      answered(preview, (result) => [
        result.findings
          .filter((one) => one.code !== "loss-not-allowed")
          .map((one) => finding(one, showLine)),
        !firstError(result) &&
          (result.diff
            ? [effect(result.plan), result.vms?.map(vmChanges), diff(result.diff)]
            : nothing("No changes.")),
      ]),
    ),
    field("Reason, for the history (optional)", reason, setReason),
    losses.length > 0 && el("p.grave", "This change loses data or ends a protection."),
    losses.map((loss) =>
      field(
        [`${capital(loss.text)}. To accept this, type `, el("strong", loss.name)],
        typed[keyOf(loss)] ?? "",
        (text) => setTyped((all) => ({ ...all, [keyOf(loss)]: text })),
      ),
    ),
    el("div", { role: "alert" }, sent instanceof Error && refused(sent)),
    el(
      "div.buttons",
      closeButton("Cancel"),
      el("button.primary", { disabled: !ready, onClick }, change.title),
    ),
  );
}

/** A leader of version 1.2.0 lists no losses. @type {ConfigLoss} */
const UNCHECKED = {
  kind: "UNCHECKED",
  name: "unchecked",
  text:
    "the leader runs an older version, which does not check for losses, and whose rollback also " +
    "restores the former backup settings, alert recipients and roles",
};

/** A VM can have the name of another loss. @param {ConfigLoss} loss */
const keyOf = ({ kind, name }) => `${kind} ${name}`;

/** Lets the hypervisors check a VM. @param {string} name @param {string} yaml */
const validateVm = (name, yaml) =>
  post("jobs/start", {
    request: { type: "ApplyVm", name, yaml, automatic: false },
    dryRun: true,
    reason: "",
  });

/** @param {{ name: string, changes: string[] }} vm */
const vmChanges = ({ name, changes }) =>
  changes.length > 0 && [
    el("h3", `VM ${name}`),
    el(
      "ul.plain",
      changes.map((text) => el("li", text)),
    ),
  ];

/** @param {Answers["config/apply"]} answer */
const firstError = ({ findings }) => findings.find((one) => one.severity === "ERROR");

/** @param {Finding} finding @param {(line: number) => void} [showLine] */
function finding({ severity, position: { line }, message, expected, fix, code }, showLine) {
  const onClick = () => showLine?.(line);
  return el(
    "p",
    signed(
      severity === "ERROR" ? "bad" : "doubtful",
      line > 0 && [
        el(showLine ? "button" : "span", { type: "button", onClick }, `Line ${line}`),
        " ",
      ],
      `${capital(severity.toLowerCase())}: ${message} `,
      codeTag(code),
      expected && el("span.aside", `Expected: ${expected}`),
      fix && el("span.aside", capital(fix)),
    ),
  );
}

/** @type {Record<string, string>} */
const DIFF_TAGS = { "+": "ins", "-": "del" };

/** @param {string} unified */
export const diff = (unified) =>
  el(
    "pre.diff",
    unified.split("\n").map((line) => el(DIFF_TAGS[line.charAt(0)] ?? "span", line)),
  );

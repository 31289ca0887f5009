// The volumes that the cluster has created, and the jobs that change them.

import { useAnswer } from "../base/answer.js";
import { get, post } from "../base/api.js";
import { el, h, table, useState } from "../base/dom.js";
import { may, silentSince } from "../base/live.js";
import { allResources, nameOf } from "../base/looks.js";
import { resourceLink } from "../base/route.js";
import { ago } from "../base/time.js";
import { field, uncertain } from "../parts/command-dialog.js";
import { dialogButton, diff } from "../parts/config-editor.js";
import { Jobs, stepText } from "../parts/jobs.js";
import { closeButton, Modal } from "../parts/modal.js";
import { answered, heading, nothing, panel, refused } from "../parts/panel.js";
import { signed } from "../parts/signs.js";

const GIB = 2 ** 30;

/** @typedef {{ verb: string, volume?: string }} VolumeTask */

/** @param {{ status: ClusterStatus }} props */
export function Volumes({ status }) {
  const [task, open] = useState(/** @type {VolumeTask | undefined} */ (undefined));
  const [started, setStarted] = useState(0);
  const asked = useAnswer(() => get("jobs"), String(started));
  const onClose = () => open(undefined);
  const onStarted = () => {
    setStarted(started + 1);
    onClose();
  };
  return [
    heading(
      "Volumes",
      "Replicated volumes that the cluster has created.",
      may("ADMIN") && dialogButton("Create", () => open({ verb: "Create" })),
    ),
    panel("Managed volumes", VolumeTable, { status, open }),
    panel("Jobs", Jobs, { asked }),
    task &&
      h(
        Modal,
        { title: `${task.verb} ${task.volume ?? "a volume"}`, onClose },
        h(VolumeForm, { ...task, onStarted }),
      ),
  ];
}

/** @param {{ status: ClusterStatus, open: (task: VolumeTask) => void }} props */
function VolumeTable({ status, open }) {
  const asked = useAnswer(() => Promise.all([get("managed-volumes"), get("volumes")]));
  const admin = may("ADMIN");
  return answered(asked, ([managed, replicated]) => {
    if (!managed.volumes.length) return nothing("The cluster has created no volumes.");
    const rows = managed.volumes.map(({ name, bytes, complete, replicas, verify: { last } }) => {
      const current = replicated.volumes.find((v) => v.resource === name)?.current ?? [];
      const behind = replicas.map((r) => r.node).filter((node) => !current.includes(node));
      const instances = allResources(status).find((r) => nameOf(r) === name)?.instances ?? [];
      const buttons = ["Grow", "Verify", "Remove"].map((verb) =>
        dialogButton(verb, () => open({ verb, volume: name })),
      );
      return [
        resourceLink(name),
        `${Number((bytes / GIB).toFixed(2))} GiB`,
        !complete
          ? signed("doubtful", "incomplete")
          : behind.length
            ? signed("doubtful", `not known to be in sync on ${behind.join(", ")}`)
            : signed("ok", "in sync"),
        instances
          .filter((i) => i.state === "PROMOTED")
          .map((i) => i.node)
          .join(", ") || "none",
        last
          ? signed(
              last.differentBytes ? "bad" : "ok",
              last.differentBytes ? `${last.differentBytes} bytes differ, ` : "equal, ",
              ago(last.at),
            )
          : "never",
        ...(admin ? [el("div.tools", buttons)] : []),
      ];
    });
    return table(
      ["Volume", "Size", "State", "Primary", "Last verification", ...(admin ? ["Commands"] : [])],
      rows,
    );
  });
}

/** @param {VolumeTask & { onStarted: () => void }} props */
function VolumeForm({ verb, volume, onStarted }) {
  const [values, setValues] = useState({
    name: volume ?? "",
    size: "",
    nodes: "",
    group: "",
    typed: "",
    reason: "",
  });
  const [plan, setPlan] = useState(
    /** @type {Answers["jobs/start"] & { of: string } | undefined} */ (undefined),
  );
  const [sent, setSent] = useState(/** @type {boolean | Error} */ (false));
  const input = (/** @type {Content} */ label, /** @type {keyof typeof values} */ key) =>
    field(label, values[key], (text) => setValues({ ...values, [key]: text }));
  const [creates, removes] = [verb === "Create", verb === "Remove"];
  const sized = creates || verb === "Grow";
  const bytes = Math.ceil(Number(values.size) * 1024) * 2 ** 20;
  const nodes = values.nodes.split(/[\s,]+/).filter(Boolean);
  const request = {
    type: `${verb}Volume`,
    name: values.name.trim(),
    bytes: sized ? bytes : undefined,
    target: creates
      ? { nodes, volumeGroup: values.group.trim() || undefined, disks: {} }
      : undefined,
  };
  // A change of any input invalidates the preview.
  const previewed = plan?.of === JSON.stringify(request) && plan;
  const ready =
    sent !== true && !silentSince.value && !(previewed && removes && values.typed !== volume);
  const onSubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!ready) return;
    if (sized && !(bytes > 0))
      return setSent(new Error("the size must be a positive number, such as 20"));
    setSent(true);
    post("jobs/start", { request, dryRun: !previewed, reason: values.reason }).then(
      (answer) => {
        if (previewed) return onStarted();
        setPlan({ ...answer, of: JSON.stringify(request) });
        setSent(false);
      },
      (refusal) => setSent(previewed ? uncertain(refusal) : refusal),
    );
  };
  const onClick = (/** @type {MouseEvent} */ event) => event.detail > 1 && event.preventDefault();
  return el(
    "form",
    { onSubmit },
    removes && el("p.grave", "All data on both replicas is deleted. This cannot be undone."),
    creates && input("Name", "name"),
    sized && input(creates ? "Size in GiB" : "New total size in GiB", "size"),
    creates && [
      input("Two nodes (optional in a two-node cluster)", "nodes"),
      input("Volume group (optional)", "group"),
    ],
    previewed &&
      el(
        "div.preview",
        { tabIndex: 0, role: "group", "aria-label": "Effect" },
        previewed.warnings.map((warning) => el("p", signed("doubtful", warning))),
        el(
          "ol",
          previewed.job?.plan.steps.map((step) => el("li", stepText(step))),
        ),
        previewed.diff && diff(previewed.diff),
      ),
    input("Reason, for the history (optional)", "reason"),
    removes && previewed && input(["Type ", el("strong", volume), " to confirm"], "typed"),
    el("div", { role: "alert" }, sent instanceof Error && refused(sent)),
    el(
      "div.buttons",
      closeButton("Cancel"),
      el(
        "button.primary",
        { class: removes && "grave", disabled: !ready, onClick },
        previewed ? `${verb} ${request.name}` : "Preview",
      ),
    ),
  );
}

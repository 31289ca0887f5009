// The volumes that the cluster has created, and the jobs that change them.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el, h, useState } from "../base/dom.js";
import { may } from "../base/live.js";
import { allResources, nameOf } from "../base/looks.js";
import { resourceLink } from "../base/route.js";
import { gibBytes } from "../base/sizes.js";
import { ago } from "../base/time.js";
import { field } from "../parts/command-dialog.js";
import { dialogButton } from "../parts/config-editor.js";
import { JobForm } from "../parts/job-form.js";
import { isActive, jobInterval, Jobs, jobTitle } from "../parts/jobs.js";
import { list, ranked } from "../parts/list.js";
import { Modal } from "../parts/modal.js";
import { answered, heading, nothing, panel } from "../parts/panel.js";
import { signed } from "../parts/signs.js";
import { Servers, storageGauges, useUsage } from "../parts/usage.js";

const GIB = 2 ** 30;

/** @typedef {{ verb: string, volume?: string, severalDisks?: boolean }} VolumeTask */

/** @param {{ status: ClusterStatus }} props */
export function Volumes({ status }) {
  const [task, open] = useState(/** @type {VolumeTask | undefined} */ (undefined));
  const [started, setStarted] = useState(0);
  const asked = useAnswer(
    () => get("jobs"),
    String(started),
    ({ jobs }) => jobInterval(jobs),
  );
  const usage = useUsage();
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
    usage?.servers.some(({ volumeGroups }) => volumeGroups.length) &&
      panel("Free space", Servers, { status, usage, show: storageGauges }),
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
  const asked = useAnswer(
    () => Promise.all([get("managed-volumes"), get("volumes"), get("jobs")]),
    "",
    ([, , { jobs }]) => jobInterval(jobs),
  );
  const admin = may("ADMIN");
  return answered(asked, ([managed, replicated, { jobs }]) => {
    if (!managed.volumes.length) return nothing("The cluster has created no volumes.");
    const rows = managed.volumes.map((volume) => {
      const { name, complete, replicas, files, extraDisks = [] } = volume;
      const { last } = volume.verify;
      const sizes = [volume, ...extraDisks].map(({ bytes }) => Number((bytes / GIB).toFixed(2)));
      const { current = [], inSync = true } =
        replicated.volumes.find((v) => v.resource === name) ?? {};
      const behind = replicas.map((r) => r.node).filter((node) => !current.includes(node));
      const unsynced = replicas.length === 1 ? "only one replica" : "not in sync";
      const instances = allResources(status).find((r) => nameOf(r) === name)?.instances ?? [];
      const unknown =
        !status.leader ||
        instances.some((i) => i.state === "UNKNOWN" || i.caveat === "NOT_MONITORED");
      const job = jobs.find(
        (one) => isActive(one) && one.plan.volumes.some((v) => v.name === name),
      );
      const buttons = ["Grow", ...(files ? [] : ["Verify"]), "Remove"].map((verb) =>
        dialogButton(verb, () => open({ verb, volume: name, severalDisks: sizes.length > 1 })),
      );
      const size = ranked(
        sizes.reduce((a, b) => a + b),
        `${sizes.join(" + ")} GiB`,
      );
      const commands = admin ? [el("div.tools", buttons)] : [];
      if (files && complete)
        return [name, size, ["files on ", resourceLink(files.mount)], "-", "-", ...commands];
      return [
        resourceLink(name),
        size,
        !complete
          ? job
            ? signed("busy", jobTitle(job))
            : signed("doubtful", volume.oldReplicaOf ? "old replica" : "incomplete")
          : instances.some((i) => i.caveat === "FROZEN")
            ? signed("bad", "writes frozen")
            : behind.length || !inSync
              ? signed(
                  "doubtful",
                  behind.length ? `not known to be in sync on ${behind.join(", ")}` : unsynced,
                )
              : signed("ok", "in sync"),
        instances
          .filter((i) => i.state === "PROMOTED" && i.caveat !== "NOT_MONITORED")
          .map((i) => i.node)
          .join(", ") || (unknown ? "unknown" : "none"),
        last
          ? signed(
              last.differentBytes ? "bad" : "ok",
              last.differentBytes ? `${last.differentBytes} bytes differ, ` : "equal, ",
              ago(last.at),
            )
          : "never",
        ...commands,
      ];
    });
    return list(
      "a volume",
      ["Volume", "Size", "State", "Primary", "Last verification", ...(admin ? ["Commands"] : [])],
      rows,
    );
  });
}

/** @param {VolumeTask & { onStarted: () => void }} props */
function VolumeForm({ verb, volume, severalDisks, onStarted }) {
  const [values, setValues] = useState({ name: volume ?? "", size: "", nodes: "", group: "" });
  const input = (/** @type {Content} */ label, /** @type {keyof typeof values} */ key) =>
    field(label, values[key], (text) => setValues({ ...values, [key]: text }));
  const [creates, removes] = [verb === "Create", verb === "Remove"];
  const sized = creates || verb === "Grow";
  const bytes = gibBytes(values.size);
  const nodes = values.nodes.split(/[\s,]+/).filter(Boolean);
  const request = {
    type: `${verb}Volume`,
    name: values.name.trim(),
    bytes: sized ? bytes : undefined,
    target: creates
      ? { nodes, volumeGroup: values.group.trim() || undefined, disks: {} }
      : undefined,
  };
  const fields = [
    removes && el("p.grave", "All data on both replicas is deleted. This cannot be undone."),
    sized &&
      severalDisks &&
      el(
        "p",
        "This grows only the first disk. To grow another disk, change its size in the configuration.",
      ),
    creates && input("Name", "name"),
    sized && input(creates ? "Size in GiB" : "New total size in GiB", "size"),
    creates && [
      input("Two nodes (optional in a two-node cluster)", "nodes"),
      input("Volume group (optional)", "group"),
    ],
  ];
  return h(JobForm, {
    fields,
    request,
    problem: sized && !(bytes > 0) && "the size must be a positive number, such as 20",
    action: `${verb} ${request.name}`,
    confirm: removes ? volume : undefined,
    onStarted,
  });
}

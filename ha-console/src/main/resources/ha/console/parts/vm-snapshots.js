// The snapshots of a VM.

import { el, h, table } from "../base/dom.js";
import { may } from "../base/live.js";
import { ago, moment } from "../base/time.js";
import { hinted, useFields } from "./fields.js";
import { jobButton } from "./job-dialog.js";
import { JobForm } from "./job-form.js";
import { nothing } from "./panel.js";
import { signed } from "./signs.js";

const CONSISTENCY = {
  FROZEN: "file systems frozen",
  CRASH_CONSISTENT: "crash-consistent",
  STOPPED: "VM stopped",
};

/** @param {VmFacts} vm */
export const snapshotButton = (vm) =>
  jobButton("Take snapshot", `Take a snapshot of ${vm.name}`, CreateForm, { vm });

/** @param {{ vm: VmFacts }} props */
export function Snapshots({ vm }) {
  const snapshots = vm.volumes.flatMap((volume) => volume.snapshots ?? []);
  const admin = may("ADMIN");
  if (!snapshots.length) return nothing("The VM has no snapshots.");
  return table(
    ["Name", "Taken", "Valid on", ...(admin ? ["Commands"] : [])],
    snapshots.map((snapshot) => {
      const { name, nodes } = snapshot.spec;
      const buttons = [
        jobButton("Roll back", `Roll ${vm.name} back to ${name}`, RollBackForm, { vm, snapshot }),
        jobButton("Delete", `Delete the snapshot ${name}`, JobForm, {
          fields: el("p", "The VM and its disks stay as they are."),
          request: { type: "RemoveSnapshot", name: vm.name, snapshot: name },
          action: `Delete ${name}`,
        }),
      ];
      return [
        [name, el("span.aside", CONSISTENCY[snapshot.consistency])],
        ago(snapshot.created),
        nodes.join(", ") || signed("bad", "no node"),
        ...(admin ? [el("div.tools", buttons)] : []),
      ];
    }),
  );
}

/** @param {{ vm: VmFacts, onStarted: () => void }} props */
function CreateForm({ vm, onStarted }) {
  const { values, text } = useFields({ name: "" });
  const snapshot = values.name.trim();
  return h(JobForm, {
    fields: [
      el("p.faint", "A snapshot slows down the VM's writes, and is no backup. A VM can have two."),
      text(hinted("Name", "Such as before-upgrade."), "name"),
    ],
    request: { type: "CreateSnapshot", name: vm.name, snapshot },
    problem: !snapshot && "enter a name for the snapshot",
    action: "Take the snapshot",
    onStarted,
  });
}

/** @param {{ vm: VmFacts, snapshot: VolumeSnapshot, onStarted: () => void }} props */
function RollBackForm({ vm, snapshot: { spec, created }, onStarted }) {
  const { values, check } = useFields({ keepSettings: "" });
  return h(JobForm, {
    fields: [
      el("p.grave", `The VM stops. All that it has written since ${moment(created)} is lost.`),
      check("Keep the current settings, and restore only the disks", "keepSettings"),
    ],
    request: {
      type: "RollBackSnapshot",
      name: vm.name,
      snapshot: spec.name,
      id: spec.id,
      keepSettings: !!values.keepSettings,
    },
    action: `Roll back ${vm.name}`,
    confirm: vm.name,
    onStarted,
  });
}

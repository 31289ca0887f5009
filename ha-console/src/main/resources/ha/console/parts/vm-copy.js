// The forms that clone and rename a VM.

import { el, h } from "../base/dom.js";
import { address } from "../base/route.js";
import { hinted, useFields } from "./fields.js";
import { JobForm } from "./job-form.js";

/** @param {{ vm: VmFacts, onStarted: () => void }} props */
export function CloneForm({ vm, onStarted }) {
  const { values, text, list } = useFields({ name: "", snapshot: "", address: "", start: "" });
  const name = values.name.trim();
  const snapshots = vm.volumes.flatMap(({ snapshots = [] }) =>
    snapshots.map(({ spec }) => spec.name),
  );
  return h(JobForm, {
    fields: [
      el("p", `The clone gets its own disks and MAC addresses. ${vm.name} can keep running.`),
      text("Name of the clone", "name"),
      snapshots.length > 0 && list("Copy", "snapshot", [["", "The current disks"], ...snapshots]),
      text(
        hinted("IP address (optional)", "Such as 10.0.0.51/24. Only for a guest with cloud-init."),
        "address",
      ),
      list("Start the clone", "start", [
        ["", "If cloud-init gives it its own address"],
        ["yes", "Yes"],
        ["no", "No"],
      ]),
    ],
    request: {
      type: "CloneVm",
      original: vm.name,
      name,
      snapshot: values.snapshot || undefined,
      settings: { "cloud-init.address": values.address.trim() || undefined },
      start: values.start ? values.start === "yes" : undefined,
    },
    problem: !name && "enter a name for the clone",
    action: `Create ${name}`,
    onStarted: () => {
      onStarted();
      location.hash = address("vms");
    },
  });
}

/** @param {{ vm: VmFacts, stopped: boolean, onStarted: () => void }} props */
export function RenameForm({ vm, stopped, onStarted }) {
  const { values, text } = useFields({ name: "" });
  const newName = values.name.trim();
  return h(JobForm, {
    fields: [
      el(
        "p",
        !stopped && el("strong", `Stop ${vm.name} first. `),
        "The VM keeps its disks, snapshots and backups. Its volume and the guest's host name do not change.",
      ),
      text("New name", "name"),
    ],
    request: { type: "RenameVm", name: vm.name, newName },
    problem: !newName && "enter the new name",
    action: `Rename to ${newName}`,
    onStarted: () => {
      onStarted();
      location.hash = address("vms");
    },
  });
}

// The forms that change the settings or the servers of a VM, and that remove it.

import { capital, el, h } from "../base/dom.js";
import { address } from "../base/route.js";
import { chosen, hinted, more, useFields } from "./fields.js";
import { changeVm, JobForm } from "./job-form.js";

const BASIC = ["memory", "cpus"];

/** The daemon lists the keys, so a new one needs no change here. @param {{ vm: VmFacts, running: boolean, sizesOnly?: boolean, onStarted: () => void }} props */
export function SettingsForm({ vm, running, sizesOnly, onStarted }) {
  const settings = vm.details.settings.filter(({ key }) => key !== "iso");
  const { values, text, list } = useFields(
    Object.fromEntries(settings.map(({ key, value }) => [key, value ?? ""])),
  );
  const options = useFields({ restart: "" });
  const changed = settings
    .filter(({ key, value }) => values[key].trim() !== (value ?? ""))
    .map(({ key }) => [key, values[key].trim()]);
  const input = (/** @type {SettingDetails} */ { key, standard, choices, meaning }) => {
    const hint = `${capital(meaning)}. Default: ${standard.replace(/^\((.*)\)$/, "$1")}.`;
    const label = hinted(key, hint.replaceAll("`", ""));
    return choices.length ? list(label, key, [["", "default"], ...choices]) : text(label, key);
  };
  const set = Object.fromEntries(changed.filter(([, value]) => value));
  const unset = changed.filter(([, value]) => !value).map(([key]) => key);
  return h(JobForm, {
    fields: [
      settings.filter(({ key }) => BASIC.includes(key)).map(input),
      !sizesOnly &&
        more("More settings", settings.filter(({ key }) => !BASIC.includes(key)).map(input)),
      running &&
        options.check(
          hinted("Restart the VM now", "Otherwise the changes are pending until its next start."),
          "restart",
        ),
    ],
    request: { ...changeVm(vm.name, set, unset), restart: !!options.values.restart },
    problem: !changed.length && "no setting was changed",
    action: options.values.restart ? `Change and restart ${vm.name}` : `Change ${vm.name}`,
    onStarted,
  });
}

/** @param {{ vm: VmFacts, current: string[], others: string[], onStarted: () => void }} props */
export function ServersForm({ vm, current, others, onStarted }) {
  const { values, list } = useFields({ kept: "", added: "" });
  const nodes = [chosen(values.kept, current), chosen(values.added, others)];
  return h(JobForm, {
    fields: [
      list("Keep the replica on", "kept", current),
      list("Move the other replica to", "added", others),
    ],
    request: changeVm(vm.name, { "storage.nodes": nodes.join(",") }, []),
    action: `Move ${vm.name}`,
    onStarted,
  });
}

/** @param {{ vm: VmFacts, onStarted: () => void }} props */
export function RemoveForm({ vm, onStarted }) {
  const { values, check } = useFields({ deletes: "" });
  const names = vm.volumes.map(({ name }) => name).join(" and ");
  const deletable = vm.volumes.length > 0 && vm.details.disks.every(({ bytes }) => bytes);
  return h(JobForm, {
    fields: [
      el("p", `The cluster shuts ${vm.name} down, and removes it from the configuration.`),
      deletable && check(`Also delete its disks (${names})`, "deletes"),
      values.deletes
        ? el("p.grave", "Its data and snapshots are deleted on both nodes. This cannot be undone.")
        : el("p.faint", "Its disks remain."),
    ],
    request: {
      type: "RemoveVm",
      name: vm.name,
      deleteVolumes: values.deletes ? vm.volumes.map(({ id }) => id) : [],
    },
    action: `Remove ${vm.name}`,
    confirm: values.deletes ? vm.name : undefined,
    onStarted: () => {
      onStarted();
      location.hash = address("vms");
    },
  });
}

// The backups of VMs in the repository: run, test, restore and delete.

import { useOnce } from "../base/answer.js";
import { get } from "../base/api.js";
import { el, h, table } from "../base/dom.js";
import { may } from "../base/live.js";
import { size } from "../base/sizes.js";
import { moment } from "../base/time.js";
import { backupAge, noBackups, testAge } from "./backups.js";
import { chosen, more, useFields } from "./fields.js";
import { jobButton } from "./job-dialog.js";
import { JobForm } from "./job-form.js";
import { isActive } from "./jobs.js";
import { answered, nothing } from "./panel.js";
import { commonBridges, commonVolumeGroups, useChoices, whenListed } from "./vm-choices.js";

/** @typedef {import("./fields.js").Option} Option */

/** Newest first. */
const listBackups = () =>
  get("backups").then(({ backups }) =>
    backups
      .filter(({ subject }) => subject.kind === "VM")
      .sort((a, b) => Date.parse(b.at) - Date.parse(a.at)),
  );

/** @param {VmFacts} vm */
export const backupButton = (vm) =>
  jobButton("Back up now", `Back up ${vm.name}`, JobForm, {
    request: { type: "RunBackup", kind: "VM", name: vm.name, automatic: false },
    action: `Back up ${vm.name}`,
  });

/** @param {{ vm: VmFacts, backups: BackupHealth[] }} props */
export function VmBackups({ vm, backups }) {
  if (!backups.length) return noBackups();
  const health = backups.find(({ subject }) => subject.kind === "VM" && subject.name === vm.name);
  return [
    health
      ? el(
          "dl.facts",
          el("dt", "Last backup"),
          el("dd", backupAge(health)),
          el("dt", "Last restore test"),
          el("dd", testAge(health)),
        )
      : nothing("The schedule does not include this VM."),
    may("OPERATOR") && h(BackupTable, { vm }),
  ];
}

/** @param {{ vm: VmFacts }} props */
function BackupTable({ vm }) {
  // Each request reads the repository, so it is repeated only after a job has changed that.
  const changes = vm.clusterJobs.filter((job) => /BACK_?UP/.test(job.plan.kind) && !isActive(job));
  const asked = useOnce(listBackups, changes.map(({ id }) => id).join());
  const admin = may("ADMIN");
  return answered(asked, (all) => {
    const own = all.filter((backup) => isOf(vm, backup) || backup.subject.name === vm.name);
    const rows = own.map((backup) => [
      [
        moment(backup.at),
        el(
          "span.aside",
          `${backup.id.slice(0, 8)} · ${size(backup.bytes)}`,
          backup.differential && " · differential",
          backup.suspect && " · suspect: it may lack changes",
          !isOf(vm, backup) && " · of another VM with this name",
          backup.subject.name !== vm.name && ` · then named ${backup.subject.name}`,
        ),
      ],
      ...(admin ? [el("div.tools", backupButtons(vm, backup))] : []),
    ]);
    return rows.length
      ? el("div.bounded", { tabIndex: 0 }, table(["Backup", ...(admin ? ["Commands"] : [])], rows))
      : nothing("The repository has no backups of this VM.");
  });
}

/** @param {VmFacts} vm @param {StoredBackup} backup */
const isOf = (vm, { subject }) => vm.volumes.some(({ id }) => id === subject.source);

/** @param {VmFacts} vm @param {StoredBackup} backup */
function backupButtons(vm, backup) {
  const title = `the backup from ${moment(backup.at)}`;
  return [
    jobButton("Restore", `Restore ${title}`, RestoreForm, { backups: [backup], vm }),
    jobButton("Test", `Test ${title}`, JobForm, {
      fields: el("p", "The cluster boots a copy without a network. The real VM is not affected."),
      request: { type: "TestRestore", subject: backup.subject, backup: backup.id },
      action: "Test the backup",
    }),
    jobButton("Delete", `Delete ${title}`, JobForm, {
      fields: el("p.grave", "The backup is deleted from the repository. This cannot be undone."),
      request: { type: "PruneBackups", remove: backup.id, automatic: false },
      action: "Delete the backup",
      confirm: vm.name,
    }),
  ];
}

/** Also offers the backups of VMs that no longer exist. @param {{ onStarted: () => void }} props */
export function RestoreAnyVm({ onStarted }) {
  const asked = useOnce(async () => {
    const backups = await listBackups();
    if (!backups.length) throw new Error("the repository has no backups of VMs");
    return backups;
  });
  return whenListed(asked, (backups) => h(RestoreForm, { backups, onStarted }));
}

/** Tells VMs with the same name apart. @param {StoredBackup} backup @param {StoredBackup[]} all */
function label({ subject, at, suspect }, all) {
  const same = all.filter((other) => other.subject.name === subject.name);
  const own = same.filter((other) => other.subject.source === subject.source);
  const since = moment(own[own.length - 1].at);
  const origin = ` (VM ${subject.source.slice(0, 8)}, backed up since ${since})`;
  const mark = suspect ? ", suspect" : "";
  return `${subject.name}, ${moment(at)}${mark}${own.length < same.length ? origin : ""}`;
}

/** Only with `vm` can it overwrite a VM. @param {{ backups: StoredBackup[], vm?: VmFacts, onStarted: () => void }} props */
function RestoreForm({ backups, vm, onStarted }) {
  const form = useFields({ id: "", inPlace: "", name: "", keep: "", bridge: "", group: "" });
  const { values, text, list, check } = form;
  /** @type {Option[]} */
  const options = backups.map((backup) => [backup.id, label(backup, backups)]);
  const [{ subject: newest }] = backups;
  if (backups.some(({ subject: s }) => s.name === newest.name && s.source !== newest.source))
    options.unshift(["", "Choose a backup"]);
  const id = chosen(values.id, options);
  const described = useOnce(async () => (id ? get("backups/manifest", { id }) : undefined), id);
  const servers = useChoices().answer?.servers ?? [];
  const common = { backup: id, manifest: described.answer?.manifest };
  const waiting =
    !described.answer &&
    (described.refusal?.message ?? "the backup is still being read; retry in a moment");
  const mode =
    vm &&
    list("Restore as", "inPlace", [
      ["", "A new VM"],
      ["true", `A replacement for the disks of ${vm.name}`],
    ]);
  if (vm && values.inPlace)
    return h(JobForm, {
      fields: [
        mode,
        el(
          "p.grave",
          `${vm.name} stops, and its current data is lost.`,
          !isOf(vm, backups[0]) && " This backup was made of another VM with the same name.",
        ),
        backups[0].suspect && el("p.grave", "This backup is suspect, and may lack changes."),
        check("Keep the current settings, and restore only the disks", "keep"),
      ],
      request: {
        type: "RestoreInPlace",
        name: vm.name,
        ...common,
        volumeId: vm.volumes[0]?.id,
        keepSettings: !!values.keep,
      },
      problem: waiting,
      action: `Overwrite ${vm.name}`,
      confirm: vm.name,
      onStarted,
    });
  const name = values.name.trim();
  return h(JobForm, {
    fields: [
      mode || list("Backup", "id", options),
      text("Name of the new VM", "name"),
      more(
        "More options",
        list("Volume group", "group", [["", "Automatic"], ...commonVolumeGroups(servers)]),
        list("Bridge", "bridge", [["", "As in the backup"], ...commonBridges(servers)]),
      ),
    ],
    request: {
      type: "RestoreAsNew",
      name,
      ...common,
      target: { nodes: [], volumeGroup: values.group || undefined, disks: {} },
      settings: {},
      bridge: values.bridge || undefined,
    },
    problem: (!id && "choose a backup") || (!name && "enter a name for the new VM") || waiting,
    action: `Restore as ${name}`,
    onStarted,
  });
}

// One VM, with all that can be done with it.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import {
  cancelMigration,
  maintenance,
  migrate,
  powerOff,
  restart,
  start,
  stop,
} from "../base/commands.js";
import { el, h } from "../base/dom.js";
import { nameOf, nodesOf } from "../base/looks.js";
import { LoadHistory } from "../parts/charts.js";
import { consoleLinks } from "../parts/guest-console.js";
import { jobButton, JobDialog } from "../parts/job-dialog.js";
import { JobForm } from "../parts/job-form.js";
import { isActive, jobInterval, Jobs, subjectOf } from "../parts/jobs.js";
import { offer } from "../parts/offer.js";
import { answered, heading, panel } from "../parts/panel.js";
import { VmProtection } from "../parts/protection.js";
import { resourceFacts, ResourcePanels, resourceProblems } from "../parts/resource-panels.js";
import { backupButton, VmBackups } from "../parts/vm-backups.js";
import { CloneForm, RenameForm } from "../parts/vm-copy.js";
import { addDiskButton, addNetworkButton, Disks, Networks } from "../parts/vm-devices.js";
import { RemoveForm, ServersForm, SettingsForm } from "../parts/vm-settings.js";
import { snapshotButton, Snapshots } from "../parts/vm-snapshots.js";
import { migrationOf, Replicas, Summary } from "../parts/vm-summary.js";

const MAX_EARLIER_JOBS = 5;

/** @param {string} name @returns {Promise<VmFacts>} */
async function vmFacts(name) {
  const [details, managed, replicated, { jobs }] = await Promise.all([
    get("vms/details", { vm: name }),
    get("managed-volumes"),
    get("volumes"),
    get("jobs"),
  ]);
  const concerns = (/** @type {Job} */ job) =>
    subjectOf(job) === name || job.plan.volumes.some((v) => details.volumes.includes(v.name));
  return {
    name,
    details,
    volumes: managed.volumes.filter((volume) => details.volumes.includes(volume.name)),
    replicated: replicated.volumes,
    jobs: jobs.filter(concerns),
    clusterJobs: jobs,
    address: managed.vms?.find((vm) => vm.name === name)?.spec.values["cloud-init.address"],
  };
}

/** @param {{ status: ClusterStatus, resource: ResourceStatus }} props */
export function VmPage({ status, resource }) {
  const name = nameOf(resource);
  const asked = useAnswer(
    () => vmFacts(name),
    name,
    (vm) => jobInterval(vm.clusterJobs),
  );
  const vm = asked.answer;
  const runs = nodesOf(resource).length > 0;
  const active = runs && resource.managed;
  const migration = migrationOf(resource);
  return [
    heading(
      name,
      resourceFacts(status, resource),
      consoleLinks(name),
      migration
        ? offer(!!migration.progress && cancelMigration(name))
        : offer(active && migrate(name)),
      offer(active && restart(name)),
      offer(resource.targetRole === "STOPPED" ? start(name) : stop(name)),
      offer(active && powerOff(name)),
      offer(maintenance(resource.managed, { resource: name })),
      vm?.details.typed && [
        jobButton("Clone", `Clone ${name}`, CloneForm, { vm }),
        jobButton("Rename", `Rename ${name}`, RenameForm, { vm, stopped: !runs }),
      ],
      vm && jobButton("Remove", `Remove ${name}`, RemoveForm, { vm }),
    ),
    resourceProblems(status, resource),
    answered(asked, (vm) => h(VmPanels, { vm, resource, status })),
    h(ResourcePanels, { status, resource }),
    h(JobDialog, {}),
  ];
}

/** @param {{ vm: VmFacts, resource: ResourceStatus, status: ClusterStatus }} props */
function VmPanels({ vm, resource, status }) {
  const { name, details, jobs } = vm;
  const { typed, applied, pending } = details;
  const running = nodesOf(resource).length > 0 && resource.managed;
  const backups = status.backups ?? [];
  const verdict = status.protection?.vms.find((one) => one.vm === name);
  const current = jobs.filter(
    (job) => isActive(job) || (job === jobs.at(-1) && job.state !== "DONE"),
  );
  const earlier = jobs.filter((job) => !current.includes(job)).slice(-MAX_EARLIER_JOBS);
  const sizeButtons = typed
    ? el(
        "div.tools",
        jobButton("Resize", `Resize ${name}`, SettingsForm, { vm, running, sizesOnly: true }),
        jobButton("Settings", `Settings of ${name}`, SettingsForm, { vm, running }),
      )
    : convertButton(vm);
  return [
    current.length > 0 && panel("Current jobs", Jobs, { asked: { answer: { jobs: current } } }),
    !applied && !jobs.some(isActive) && panel("Changes not applied", NotApplied, { name }),
    pending.length > 0 &&
      panel("Pending until the next start", Pending, { pending }, offer(running && restart(name))),
    el(
      "div.columns.even",
      el(
        "div.stack",
        panel("Summary", Summary, { vm, resource }, sizeButtons),
        panel("Disks", Disks, { vm }, addDiskButton(vm)),
        panel("Networks", Networks, { vm }, addNetworkButton(vm)),
      ),
      el(
        "div.stack",
        verdict && panel("Protection", VmProtection, { verdict }),
        panel("Replicas", Replicas, { vm, resource, status }, replicaButtons(vm, status)),
        typed && panel("Snapshots", Snapshots, { vm }, snapshotButton(vm)),
        typed && panel("Backups", VmBackups, { vm, backups }, !!backups.length && backupButton(vm)),
        earlier.length > 0 && panel("Earlier jobs", Jobs, { asked: { answer: { jobs: earlier } } }),
      ),
    ),
    panel("Load", LoadHistory, { vm: name }),
  ];
}

/** @param {{ pending: string[] }} props */
const Pending = ({ pending }) =>
  el(
    "ul.plain",
    pending.map((change) => el("li", el("code", change))),
  );

/** @param {{ name: string }} props */
const NotApplied = ({ name }) =>
  el(
    "div.tools",
    el("p", "The VM does not match its configuration yet."),
    jobButton("Retry", `Apply the configuration of ${name}`, JobForm, {
      request: { type: "ApplyVm", name, automatic: false },
      action: "Apply",
    }),
  );

/** @param {VmFacts} vm */
const convertButton = ({ name, volumes }) =>
  volumes.length > 0 &&
  jobButton("Convert", `Convert ${name}`, JobForm, {
    fields: el(
      "p",
      "This moves the VM to the section vms of the configuration, without a restart. ",
      "You can then resize it, change its disks and networks, and take snapshots and backups.",
    ),
    request: { type: "ConvertVm", name },
    action: `Convert ${name}`,
  });

/** @param {VmFacts} vm @param {ClusterStatus} status */
function replicaButtons(vm, status) {
  const current = vm.volumes[0]?.replicas.map(({ node }) => node) ?? [];
  const others = status.nodes
    .map(({ name }) => name)
    .filter((name) => !current.includes(name) && !status.witnesses.includes(name));
  if (!vm.details.typed || current.length < 2 || !others.length) return sshButton(vm);
  const title = `Change the servers of ${vm.name}`;
  return el(
    "div.tools",
    jobButton("Change servers", title, ServersForm, { vm, current, others }),
    sshButton(vm),
  );
}

/** @param {VmFacts} vm */
const sshButton = ({ volumes: [volume] }) =>
  (volume?.files || volume?.replicas.length > 1) &&
  jobButton("Set up SSH", "Set up SSH between the nodes", JobForm, {
    fields: el(
      "p",
      "Live migration and the VM's consoles need SSH between its nodes. ",
      "Set it up again after you have replaced a server.",
    ),
    request: { type: "SetUpSsh", name: volume.name },
    action: "Set up SSH",
  });

// One row for each VM, and the summary of all rows.

import { counted, el, some } from "../base/dom.js";
import { allVms, nameOf, nodesOf, resourceLook } from "../base/looks.js";
import { resourceLink } from "../base/route.js";
import { size } from "../base/sizes.js";
import { now } from "../base/time.js";
import { backupAge } from "./backups.js";
import { list, ranked } from "./list.js";
import { nothing } from "./panel.js";
import { signed, state } from "./signs.js";
import { bar, percent, rate, usageOf } from "./usage.js";
import { migrationOf, migrationText } from "./vm-summary.js";

/** @type {Record<string, Sign>} */
const REDUNDANCY = {
  IN_SYNC: "ok",
  STOPPED: "off",
  UNKNOWN: "doubtful",
  RESYNCING: "busy",
  SINGLE_REPLICA: "doubtful",
  DEGRADED: "bad",
};

/** @param {ResourceStatus} vm @param {ClusterStatus} status */
const backupOf = (vm, { backups = [] }) =>
  backups.find(({ subject }) => subject.kind === "VM" && subject.name === vm.id);

/** @param {ResourceStatus} vm */
const isInSync = ({ vm }) => vm?.replication?.state === "IN_SYNC";

/** @param {ResourceStatus} vm */
const needsAttention = (vm) => ["bad", "doubtful"].includes(resourceLook(vm).sign);

/** @param {{ status: ClusterStatus, usage?: ClusterUsage, commands?: (vm: ResourceStatus) => Content }} props */
export function VmList({ status, usage, commands }) {
  const vms = allVms(status).sort(
    (a, b) =>
      +needsAttention(b) - +needsAttention(a) || a.id.localeCompare(b.id, "en", { numeric: true }),
  );
  if (!vms.length) return nothing("The cluster has no VMs.");
  const columns = ["VM", "State", "CPU", "Memory", "Disk", "Network", "Replication", "Last backup"];
  return el(
    "div.stack.vms",
    list(
      "a VM, server or address",
      commands ? [...columns, "Commands"] : columns,
      vms.map((vm) => [
        ...cells(vm, status, usageOf(vm, usage)),
        ...(commands ? [el("div.tools", commands(vm))] : []),
      ]),
    ),
  );
}

/** @param {ResourceStatus} resource @param {ClusterStatus} status @param {VmUsage} [measured] */
function cells(resource, status, measured) {
  const { memoryBytes, cpus, diskBytes, address, description, replication } = resource.vm ?? {};
  const { cpu, diskRead, diskWrite, networkIn, networkOut } = measured?.load ?? {};
  const disk = diskRead == null ? undefined : diskRead + (diskWrite ?? 0);
  const network = networkIn == null ? undefined : networkIn + (networkOut ?? 0);
  const backup = backupOf(resource, status);
  const aside = (/** @type {Content} */ text) => !!text && el("span.aside", text);
  return [
    [
      el("strong", resourceLink(resource.id)),
      aside([measured?.addresses[0] ?? address, description].filter(Boolean).join(" · ")),
    ],
    [
      state(resourceLook(resource)),
      aside(migrationOf(resource) ? migrationText(resource) : !resource.managed && "maintenance"),
    ],
    ranked(
      cpu,
      cpu == null ? "-" : el("span.load", percent(cpu), bar(cpu)),
      aside(cpus && counted(cpus, "CPU")),
    ),
    ranked(memoryBytes, memoryBytes ? size(memoryBytes) : "-"),
    ranked(disk, disk == null ? "-" : rate(disk), aside(diskBytes && size(diskBytes))),
    ranked(network, network == null ? "-" : rate(network)),
    replication
      ? signed(REDUNDANCY[replication.state] ?? "off", replication.text)
      : signed("off", "no DRBD volume"),
    ranked(
      now() - Date.parse(backup?.lastBackup ?? "1970"),
      backup ? backupAge(backup) : signed("off", "never"),
    ),
  ];
}

/** @param {ResourceStatus[]} vms */
export function runningText(vms) {
  const runs = (/** @type {ResourceStatus} */ vm) =>
    vm.instances.some(({ state }) => state === "STARTED");
  const stopped = vms.filter((vm) => vm.targetRole === "STOPPED" && !runs(vm)).length;
  return `${vms.filter(runs).length} of ${counted(vms.length, "VM")} running${stopped ? `, ${stopped} stopped on purpose` : ""}`;
}

/** @param {ResourceStatus[]} vms */
export function replicationSummary(vms) {
  const others = vms.filter((vm) => !isInSync(vm)).map(nameOf);
  return others.length
    ? signed("doubtful", `Not known to be in sync: ${some(others)}`)
    : signed("ok", "All VMs are replicated and in sync");
}

/** @param {ResourceStatus[]} vms @param {ClusterUsage} usage */
export function busiest(vms, usage) {
  const unknown = vms.filter(
    (vm) => nodesOf(vm).length && usageOf(vm, usage)?.load.cpu == null,
  ).length;
  const [top] = vms
    .flatMap((vm) => usageOf(vm, usage) ?? [])
    .sort((a, b) => (b.load.cpu ?? 0) - (a.load.cpu ?? 0));
  return (
    top?.load.cpu != null &&
    signed(
      "next",
      "Busiest VM: ",
      resourceLink(top.vm),
      ` at ${percent(top.load.cpu)} CPU`,
      unknown > 0 && ` (${unknown} not measured)`,
    )
  );
}

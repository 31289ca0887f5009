// The address, the sizes, the load and the replicas of a VM.

import { migrate } from "../base/commands.js";
import { counted, el, table } from "../base/dom.js";
import { allResources, nameOf, nodesOf, settledNode } from "../base/looks.js";
import { nodeLink, resourceLink } from "../base/route.js";
import { size } from "../base/sizes.js";
import { duration, precise, rough } from "../base/time.js";
import { offer } from "./offer.js";
import { nothing } from "./panel.js";
import { signed } from "./signs.js";
import { percent, rate, usageOf, useUsage } from "./usage.js";

/** @type {(label: string, ...value: Content[]) => Content} */
const fact = (label, ...value) => [el("dt", label), el("dd", ...value)];

/** @param {ResourceStatus} resource */
export const migrationOf = ({ instances }) => instances.find((one) => one.running?.target)?.running;

/** The running live migration, or the pause of the last one. @param {ResourceStatus} resource */
export function migrationText(resource) {
  const running = migrationOf(resource);
  const pause = resource.vm?.lastMigrationPause;
  if (!running)
    return pause ? `last paused for at most ${precise(duration(pause))}` : "none running";
  const { target, progress } = running;
  const left = progress?.remaining ? `, about ${rough(duration(progress.remaining))} left` : "";
  return signed("busy", `to ${target}${progress ? `, ${progress.percent}% copied${left}` : ""}`);
}

/** @param {{ vm: VmFacts, resource: ResourceStatus }} props */
export function Summary({ vm, resource }) {
  const { memoryBytes, cpus, disks, settings, file } = vm.details;
  const measured = usageOf(resource, useUsage());
  const bytes = disks.reduce((sum, disk) => sum + (disk.detached ? 0 : (disk.bytes ?? 0)), 0);
  const special = settings.filter(
    ({ key, value }) => value && !["memory", "cpus", "iso"].includes(key),
  );
  return el(
    "dl.facts",
    fact(
      "Size",
      [
        memoryBytes && `${size(memoryBytes)} memory`,
        cpus && counted(cpus, "CPU"),
        bytes && `${size(bytes)} disk`,
      ]
        .filter(Boolean)
        .join(" · ") || "unknown",
    ),
    fact("IP address", addresses(measured?.addresses ?? [], vm)),
    settledNode(resource) && currentLoad(measured?.load ?? {}),
    fact("Live migration", migrationText(resource)),
    special.length > 0 &&
      fact("Settings", special.map(({ key, value }) => `${key}: ${value}`).join(" · ")),
    file && fact("Definition", file),
  );
}

/** @param {string} address */
const configuredAddress = (address) => [
  el("code", address),
  el("span.aside", "set by cloud-init; the guest may have changed it"),
];

/** @param {MeasuredLoad} load */
const currentLoad = ({ cpu, memory, diskRead, diskWrite, networkIn, networkOut }) => [
  fact("CPU load", cpu == null ? "measuring…" : percent(cpu)),
  !!memory && fact("Memory", `occupies ${size(memory)} on its server`),
  diskRead != null && fact("Disk I/O", `${rate(diskRead)} read, ${rate(diskWrite ?? 0)} written`),
  networkIn != null &&
    fact("Network", `${rate(networkIn)} received, ${rate(networkOut ?? 0)} sent`),
];

/** @param {string[]} found @param {VmFacts} vm */
function addresses(found, vm) {
  if (found.length) return found.map((address) => el("div", el("code", address)));
  if (vm.address) return configuredAddress(vm.address);
  return ["unknown", el("span.aside", "A KVM guest reports it if qemu-guest-agent runs in it.")];
}

/** @param {{ vm: VmFacts, resource: ResourceStatus, status: ClusterStatus }} props */
export function Replicas({ vm, resource, status }) {
  if (!vm.volumes.length) return nothing("The VM has no volume that the cluster has created.");
  const [{ files }] = vm.volumes;
  if (files) return el("p", "The disks are files on ", resourceLink(files.mount), ".");
  const here = settledNode(resource);
  const rows = vm.volumes.flatMap(({ name, replicas }) => {
    const { current = [] } = vm.replicated.find((one) => one.resource === name) ?? {};
    const instances = allResources(status).find((r) => nameOf(r) === name)?.instances ?? [];
    const frozen = instances.some(({ caveat }) => caveat === "FROZEN");
    return replicas.map(({ node }) => {
      const upToDate = current.includes(node);
      const movable = upToDate && here && here !== node && resource.managed;
      return [
        [nodeLink(node), el("span.aside", resourceLink(name))],
        frozen
          ? signed("bad", "writes frozen")
          : upToDate
            ? signed("ok", replicas.length > 1 ? "up to date" : "the only replica")
            : signed("doubtful", "not known to be up to date"),
        nodesOf(resource).includes(node)
          ? "here"
          : (movable && offer(migrate(vm.name, node), `Move to ${node}`)) || "-",
      ];
    });
  });
  return table(["Node", "Data", "VM"], rows);
}

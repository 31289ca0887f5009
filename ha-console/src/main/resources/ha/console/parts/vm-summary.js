// The address, the sizes, the load and the replicas of a VM.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { migrate } from "../base/commands.js";
import { counted, el, h, table, useRef } from "../base/dom.js";
import { may } from "../base/live.js";
import { allResources, nameOf, nodesOf, settledNode } from "../base/looks.js";
import { nodeLink, resourceLink } from "../base/route.js";
import { size } from "../base/sizes.js";
import { duration, precise, rough } from "../base/time.js";
import { offer } from "./offer.js";
import { nothing } from "./panel.js";
import { signed } from "./signs.js";

const LOAD_INTERVAL_MS = 5000;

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
  const node = settledNode(resource);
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
    node && may("OPERATOR")
      ? h(Guest, { key: node, vm, node })
      : vm.address && fact("IP address", configuredAddress(vm.address)),
    fact("Live migration", migrationText(resource)),
    special.length > 0 &&
      fact("Settings", special.map(({ key, value }) => `${key}: ${value}`).join(" · ")),
    file && fact("Definition", file),
  );
}

/** @param {string} address */
const configuredAddress = (address) => [
  el("code", address),
  el("span.aside", "set at creation; the guest may have changed it"),
];

/** @param {{ vm: VmFacts, node: string }} props */
function Guest({ vm, node }) {
  const previous = useRef(/** @type {GuestReport | undefined} */ (undefined));
  const { answer, refusal } = useAnswer(
    async () => {
      const before = previous.current;
      const now = await get("node-guest", { node, vm: vm.name });
      previous.current = now;
      return { now, before };
    },
    "",
    ({ before }) => (before ? LOAD_INTERVAL_MS : 0),
  );
  if (!answer) {
    const text = refusal ? `unknown: ${refusal.message}` : "loading…";
    return [
      fact("IP address", vm.address ? configuredAddress(vm.address) : text),
      fact("Load", text),
    ];
  }
  const { now, before } = answer;
  const { cpus, memoryBytes } = now.counters;
  /** Per second. @param {keyof GuestReport["counters"]} counter */
  const rate = (counter) => {
    const [to, from] = [now.counters[counter], before?.counters[counter]];
    if (!before || to == null || from == null || to < from) return undefined;
    return ((to - from) * 1000) / Math.max(1, Date.parse(now.at) - Date.parse(before.at));
  };
  const [cpu, read, written] = [rate("cpuMillis"), rate("readBytes"), rate("writtenBytes")];
  const [received, sent] = [rate("receivedBytes"), rate("sentBytes")];
  return [
    fact("IP address", addresses(now, vm)),
    fact(
      "CPU load",
      cpu === undefined || !cpus ? "measuring…" : `${Math.min(100, Math.round(cpu / 10 / cpus))}%`,
    ),
    !!memoryBytes && fact("Memory", `occupies ${size(memoryBytes)} on ${node}`),
    read !== undefined && fact("Disk I/O", `${size(read)}/s read, ${size(written ?? 0)}/s written`),
    received !== undefined &&
      fact("Network", `${size(received)}/s received, ${size(sent ?? 0)}/s sent`),
  ];
}

/** @param {GuestReport} report @param {VmFacts} vm */
function addresses({ addresses, fromAgent }, vm) {
  if (addresses.length)
    return [
      addresses.map((address) => el("div", el("code", address))),
      el("span.aside", fromAgent ? "reported by the guest" : "from the node's ARP table"),
    ];
  if (vm.address) return configuredAddress(vm.address);
  return ["unknown", el("span.aside", "A KVM guest reports it if qemu-guest-agent runs in it.")];
}

/** @param {{ vm: VmFacts, resource: ResourceStatus, status: ClusterStatus }} props */
export function Replicas({ vm, resource, status }) {
  if (!vm.volumes.length) return nothing("The VM has no volume that the cluster has created.");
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

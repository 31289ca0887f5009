// The load and the free capacity of the servers.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { counted, el } from "../base/dom.js";
import { allVms, nodeLook, nodesOf } from "../base/looks.js";
import { nodeLink } from "../base/route.js";
import { size } from "../base/sizes.js";
import { nothing } from "./panel.js";
import { signed, state } from "./signs.js";

const MIN_DISK_BYTES = 2 ** 30;
const INTERVAL_MS = 10_000;

export const useUsage = () =>
  useAnswer(
    () => get("usage"),
    "",
    () => INTERVAL_MS,
  ).answer;

/** @param {number} share */
export const percent = (share) => `${Math.round(100 * share)}%`;

/** @param {number} bytes */
export const rate = (bytes) => `${size(bytes)}/s`;

/** The same value always stands beside it as text. @param {number} share */
export const bar = (share) =>
  el(
    "span.level",
    { class: share >= 0.9 && "doubtful" },
    el("span", { style: { width: percent(Math.min(1, share)) } }),
  );

/** Only the VM's current server counts. @param {ResourceStatus} vm @param {ClusterUsage} [usage] */
export const usageOf = (vm, usage) =>
  usage?.servers
    .filter(({ node }) => nodesOf(vm).includes(node))
    .flatMap(({ vms }) => vms)
    .find((one) => one.vm === vm.id);

/** @type {(label: string, share: number, text: string) => Content} */
const gauge = (label, share, text) =>
  el("div.gauge", el("span", label), el("span.faint", text), bar(share));

/** @param {NodeUsage} server */
export const storageGauges = ({ volumeGroups }) =>
  volumeGroups.map(({ name, bytes, freeBytes }) =>
    gauge(`Storage (${name})`, 1 - freeBytes / bytes, `${size(freeBytes)} of ${size(bytes)} free`),
  );

/** @param {NodeUsage} server */
export function gauges(server) {
  const {
    load: { cpu, memory },
    cpus,
    memoryBytes,
  } = server;
  return [
    gauge(
      "CPU",
      cpu ?? 0,
      cpu == null ? "measuring…" : `${percent(cpu)} of ${counted(cpus ?? 0, "CPU")}`,
    ),
    !!memory &&
      !!memoryBytes &&
      gauge("Memory", memory / memoryBytes, `${size(memory)} of ${size(memoryBytes)} used`),
    storageGauges(server),
  ];
}

/** @param {{ status: ClusterStatus, usage?: ClusterUsage, show?: (server: NodeUsage) => Content }} props */
export function Servers({ status, usage, show = gauges }) {
  const cards = status.nodes.map((node) => {
    const server = usage?.servers.find((one) => one.node === node.name);
    const vms = allVms(status).filter((vm) => nodesOf(vm).includes(node.name));
    const memory = vms.reduce((sum, { vm }) => sum + (vm?.memoryBytes ?? 0), 0);
    const look = nodeLook(node, status);
    const holds = !status.witnesses.includes(node.name);
    return el(
      "div.server",
      el(
        "div.tools",
        el("h3", nodeLink(node.name)),
        state(look.sign === "well" && holds ? { ...look, words: "online" } : look),
        vms.length > 0 && el("span.faint", `${counted(vms.length, "VM")} with ${size(memory)}`),
      ),
      holds && (server ? show(server) : nothing("No measurements are available.")),
    );
  });
  return el("div.cards", cards);
}

/** Answers whether another VM fits. @param {ClusterStatus} status @param {ClusterUsage} usage */
export function room(status, { spareMemoryBytes: memory, spareDiskBytes: disk }) {
  const several = status.nodes.length - status.witnesses.length > 1;
  const full = disk != null && disk < MIN_DISK_BYTES;
  if (memory == null)
    return signed(
      "off",
      "The room for another VM is unknown until the servers are available and report their memory",
    );
  if (memory <= 0 || full)
    return signed(
      "doubtful",
      "No other VM fits: ",
      full
        ? "the storage is full"
        : `${size(-memory)} of memory ${several ? "would be missing if a server failed" : "is missing"}`,
    );
  if (disk == null)
    return signed(
      "off",
      `${size(memory)} of memory is left for another VM, but the free storage is unknown`,
    );
  return signed(
    "ok",
    `Another VM fits: ${size(memory)} memory`,
    ` and ${size(disk)} disk`,
    several && ", even if a server fails",
  );
}

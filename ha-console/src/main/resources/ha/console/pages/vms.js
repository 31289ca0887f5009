// The virtual machines, their migrations and backups, and their jobs.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { cancelMigration, migrate, start, stop } from "../base/commands.js";
import { el, h, table, useState } from "../base/dom.js";
import { may } from "../base/live.js";
import { allResources, nameOf, nodesOf, resourceLook } from "../base/looks.js";
import { address, resourceLink } from "../base/route.js";
import { duration, precise, rough } from "../base/time.js";
import { Backups } from "../parts/backups.js";
import { field } from "../parts/command-dialog.js";
import { dialogButton } from "../parts/config-editor.js";
import { gibBytes, JobForm } from "../parts/job-form.js";
import { Jobs } from "../parts/jobs.js";
import { Modal } from "../parts/modal.js";
import { offer } from "../parts/offer.js";
import { heading, nothing, panel } from "../parts/panel.js";
import { signed, state } from "../parts/signs.js";
import { VmResize } from "../parts/vm-resize.js";

const FORMATS = ["raw", "qcow2", "vmdk", "vhdx", "vhd", "vdi"];

/** @param {{ status: ClusterStatus }} props */
export function Vms({ status }) {
  const [creating, setCreating] = useState(false);
  const [started, setStarted] = useState(0);
  const asked = useAnswer(
    () =>
      get("jobs").then(({ jobs }) => ({
        jobs: jobs.filter(({ plan }) => plan.target ?? plan.vm ?? plan.detail),
      })),
    String(started),
  );
  const onClose = () => setCreating(false);
  const onStarted = () => {
    setStarted(started + 1);
    onClose();
  };
  return [
    heading(
      "Virtual machines",
      "The Xen and KVM guests that the cluster manages.",
      may("ADMIN") && dialogButton("Create", () => setCreating(true)),
    ),
    panel("VMs", VmTable, { status }),
    panel("Backups", Backups, { backups: status.backups ?? [] }),
    panel("Jobs", Jobs, { asked }),
    creating && h(Modal, { title: "Create a VM", onClose }, h(VmForm, { status, onStarted })),
  ];
}

/** @param {{ status: ClusterStatus }} props */
function VmTable({ status }) {
  const [resizing, setResizing] = useState("");
  const vms = allResources(status).filter((resource) => resource.vm);
  if (!vms.length) return nothing("The cluster has no VMs.");
  const operator = may("OPERATOR");
  const resized = vms.find((vm) => vm.id === resizing);
  const rows = table(
    ["VM", "State", "Live migration", ...(operator ? ["Commands"] : [])],
    vms.map((vm) => {
      const running = vm.instances.find((instance) => instance.running?.target)?.running;
      const commands = running
        ? [offer(!!running.progress && cancelMigration(vm.id))]
        : [
            offer(vm.targetRole === "STOPPED" ? start(vm.id) : stop(vm.id)),
            offer(nodesOf(vm).length > 0 && vm.managed && migrate(vm.id)),
            may("ADMIN") && dialogButton("Resize", () => setResizing(vm.id)),
          ];
      const serial =
        may("ADMIN") && el("a", { href: address("serial", nameOf(vm)) }, "Serial console");
      return [
        resourceLink(vm.id),
        state(resourceLook(vm)),
        running ? signed("busy", progressText(running)) : lastPause(vm),
        ...(operator ? [el("div.tools", commands, serial)] : []),
      ];
    }),
  );
  return [
    rows,
    resized &&
      h(VmResize, {
        vm: nameOf(resized),
        restarts: resized.managed && nodesOf(resized).length > 0,
        onClose: () => setResizing(""),
      }),
  ];
}

/** @param {NonNullable<Instance["running"]>} running */
function progressText({ target, progress }) {
  const left = progress?.remaining ? `, about ${rough(duration(progress.remaining))} left` : "";
  return `to ${target}${progress ? `, ${progress.percent}% copied${left}` : ""}`;
}

/** @param {ResourceStatus} resource */
function lastPause({ vm }) {
  const pause = vm?.lastMigrationPause;
  return pause ? `last paused for at most ${precise(duration(pause))}` : "none running";
}

/** @param {{ status: ClusterStatus, onStarted: () => void }} props */
function VmForm({ status, onStarted }) {
  const [values, setValues] = useState({
    name: "",
    image: "",
    node: status.nodes[0]?.name ?? "",
    format: "",
    memory: "2",
    cpus: "2",
    disk: "20",
    key: "",
    bridge: "",
    nodes: "",
  });
  const input = (/** @type {string} */ label, /** @type {keyof typeof values} */ key) =>
    field(label, values[key], (text) => setValues({ ...values, [key]: text }));
  const path = values.image.trim();
  const format = (values.format.trim() || path.replace(/.*\./, "")).toLowerCase();
  const request = {
    type: "CreateVm",
    name: values.name.trim(),
    memoryBytes: gibBytes(values.memory),
    cpus: Number(values.cpus),
    image: { node: values.node.trim(), path, format: format.toUpperCase() },
    diskBytes: gibBytes(values.disk),
    target: { nodes: values.nodes.split(/[\s,]+/).filter(Boolean), disks: {} },
    bridge: values.bridge.trim() || undefined,
    cloudInit: { sshKeys: [values.key.trim()].filter(Boolean), nameServers: [] },
    setUpSsh: true,
    start: true,
  };
  const sized = request.memoryBytes > 0 && request.diskBytes > 0 && Number.isInteger(request.cpus);
  const problem =
    (!request.name && "enter a name for the VM") ||
    (!FORMATS.includes(format) && `enter the image's format, one of ${FORMATS.join(", ")}`) ||
    (!sized && "the memory, the CPUs and the disk size must be positive numbers") ||
    // A private key must not be sent.
    (values.key.includes("PRIVATE KEY") && "enter the public key, from the file that ends in .pub");
  const fields = [
    input("Name", "name"),
    input("Path of the cloud image", "image"),
    input("Node that has the image", "node"),
    input("Image format (default: the file extension)", "format"),
    input("Memory in GiB", "memory"),
    input("CPUs", "cpus"),
    input("Disk size in GiB", "disk"),
    input("Public SSH key", "key"),
    input("Bridge (optional if there is only one)", "bridge"),
    status.nodes.length > 2 && input("Two nodes for the disk", "nodes"),
  ];
  return h(JobForm, { fields, request, problem, action: `Create ${request.name}`, onStarted });
}

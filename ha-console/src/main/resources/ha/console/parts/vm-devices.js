// The disks, the CD drive and the networks of a VM.

import { useOnce } from "../base/answer.js";
import { el, h, table, useState } from "../base/dom.js";
import { may } from "../base/live.js";
import { gibBytes, isSize, size, sizeValue } from "../base/sizes.js";
import { chosen, hinted, more, row, useFields } from "./fields.js";
import { ImageUpload, listImages } from "./image-upload.js";
import { jobButton } from "./job-dialog.js";
import { changeVm, JobForm } from "./job-form.js";
import { nothing } from "./panel.js";
import {
  commonBridges,
  imageOptions,
  isIso,
  networkProblem,
  useChoices,
  VLAN,
  whenListed,
} from "./vm-choices.js";

/** @typedef {{ vm: VmFacts, onStarted: () => void }} FormProps */

/** @param {VmFacts} vm */
export const isEditable = ({ details }) => details.typed && may("ADMIN");

/** The request would change an existing device. @param {string} name @param {{ name: string | null }[]} existing */
const nameProblem = (name, existing) =>
  (!/^[\w-]+$/.test(name) && "enter a name that consists of letters, digits and hyphens") ||
  (existing.some((device) => device.name === name) && `the VM already has '${name}'`);

/** @param {VmFacts} vm */
export const addDiskButton = (vm) =>
  isEditable(vm) && jobButton("Add disk", `Add a disk to ${vm.name}`, AddDisk, { vm });

/** @param {{ vm: VmFacts }} props */
export function Disks({ vm }) {
  const editable = isEditable(vm);
  const iso = vm.details.settings.find(({ key }) => key === "iso")?.value;
  /** @type {Content[][]} */
  const rows = vm.details.disks.map((disk) => [
    [disk.name ?? disk.source, disk.name && el("span.aside", disk.source)],
    disk.bytes ? size(disk.bytes) : "unknown",
    disk.detached ? "detached" : (disk.target ?? "attached"),
    ...(editable ? [el("div.tools", diskButtons(vm, disk))] : []),
  ]);
  const eject = { request: changeVm(vm.name, {}, ["iso"]), action: "Eject the CD" };
  if (vm.details.typed)
    rows.push([
      ["CD drive", iso && el("span.aside", iso)],
      "-",
      iso ? "inserted" : "empty",
      ...(editable
        ? [
            el(
              "div.tools",
              jobButton("Insert CD", `Insert a CD into ${vm.name}`, InsertCd, { vm }),
              iso && jobButton("Eject", `Eject ${iso}`, JobForm, eject),
            ),
          ]
        : []),
    ]);
  return rows.length
    ? table(["Disk", "Size", "In the guest", ...(editable ? ["Commands"] : [])], rows)
    : nothing("No disks are known.");
}

/** @param {VmFacts} vm @param {DiskDetails} disk */
function diskButtons(vm, disk) {
  const name = disk.name ?? "";
  const path = `disks.${name}`;
  const gib = String((disk.bytes ?? 0) / 2 ** 30);
  const deletion = jobButton("Delete", `Delete the disk ${name}`, JobForm, {
    fields: el("p.grave", "All data on this disk is deleted on both nodes. This cannot be undone."),
    request: { ...changeVm(vm.name, {}, disk.detached ? [] : [path]), deleteDisk: name },
    action: `Delete ${name}`,
    confirm: name,
  });
  if (disk.detached)
    return [
      jobButton("Attach", `Attach the disk ${name}`, JobForm, {
        request: changeVm(vm.name, { [`${path}.size`]: sizeValue(gib) }),
        action: `Attach ${name}`,
      }),
      deletion,
    ];
  return [
    jobButton("Grow", `Grow the disk ${name}`, GrowDisk, { vm, name, gib }),
    vm.details.disks.filter(({ detached }) => !detached).length > 1 && [
      jobButton("Detach", `Detach the disk ${name}`, JobForm, {
        request: changeVm(vm.name, {}, [path]),
        action: `Detach ${name}`,
      }),
      deletion,
    ],
  ];
}

/** @param {FormProps} props */
function AddDisk({ vm, onStarted }) {
  const { values, text, list } = useFields({ name: "", size: "", image: "" });
  const images = useOnce(listImages).answer?.filter((image) => !isIso(image)) ?? [];
  const name = values.name.trim();
  const sized = !values.image || values.size.trim() !== "";
  return h(JobForm, {
    fields: [
      text("Name", "name"),
      text(values.image ? "Size in GiB (default: that of the image)" : "Size in GiB", "size"),
      images.length > 0 && list("Content", "image", [["", "Empty"], ...imageOptions(images)]),
    ],
    request: changeVm(vm.name, {
      [`disks.${name}.size`]: sized ? sizeValue(values.size) : undefined,
      [`disks.${name}.image`]: values.image || undefined,
    }),
    problem:
      nameProblem(name, vm.details.disks) ||
      (sized && !isSize(values.size) && "the size must be a positive number, such as 20"),
    action: `Add ${name}`,
    onStarted,
  });
}

/** @param {FormProps & { name: string, gib: string }} props */
function GrowDisk({ vm, name, gib, onStarted }) {
  const { values, text } = useFields({ size: gib });
  const grows = isSize(values.size) && gibBytes(values.size) > gibBytes(gib);
  return h(JobForm, {
    fields: text(hinted("New total size in GiB", "A disk cannot shrink."), "size"),
    request: changeVm(vm.name, { [`disks.${name}.size`]: sizeValue(values.size) }),
    problem: !grows && `enter a number greater than ${gib}`,
    action: `Grow ${name}`,
    onStarted,
  });
}

/** @param {FormProps} props */
function InsertCd({ vm, onStarted }) {
  const { values, set, list } = useFields({ iso: "" });
  const [uploaded, setUploaded] = useState("");
  const options = imageOptions(useOnce(listImages, uploaded).answer?.filter(isIso) ?? []);
  const iso = chosen(values.iso, options);
  const onAdded = (/** @type {string} */ name) => {
    set("iso", name);
    setUploaded(name);
  };
  return h(JobForm, {
    fields: [
      list("ISO", "iso", options.length ? options : [["", "The library has no ISOs"]]),
      more("Upload an ISO", h(ImageUpload, { onAdded })),
    ],
    request: changeVm(vm.name, { iso }),
    problem: !iso && "upload an ISO first",
    action: "Insert the CD",
    onStarted,
  });
}

/** @param {VmFacts} vm */
export const addNetworkButton = (vm) =>
  isEditable(vm) && jobButton("Add network", `Add a network to ${vm.name}`, NetworkForm, { vm });

/** @param {{ vm: VmFacts }} props */
export function Networks({ vm }) {
  const editable = isEditable(vm);
  if (!vm.details.networks.length) return nothing("No network interfaces are known.");
  return table(
    ["Interface", "Bridge", ...(editable ? ["Commands"] : [])],
    vm.details.networks.map(({ name, mac, bridge, vlan }) => [
      [name ?? mac, name && el("span.aside", mac)],
      [bridge ?? "see the definition", vlan && el("span.aside", `VLAN ${vlan}`)],
      ...(editable && name
        ? [
            el(
              "div.tools",
              jobButton("Change", `Change the network ${name}`, NetworkForm, {
                vm,
                old: { name, mac, bridge, vlan },
              }),
              jobButton("Disconnect", `Remove the network interface ${name}`, JobForm, {
                request: changeVm(vm.name, {}, [`networks.${name}`]),
                action: `Remove ${name}`,
              }),
            ),
          ]
        : []),
    ]),
  );
}

/** Adds an interface, or changes the `old` one. @param {FormProps & { old?: NetworkDetails }} props */
function NetworkForm({ vm, old, onStarted }) {
  const { values, text, list } = useFields({
    name: old?.name ?? "",
    bridge: old?.bridge ?? "",
    vlan: String(old?.vlan ?? ""),
    mac: old?.mac ?? "",
  });
  const [name, vlan, mac] = [values.name.trim(), values.vlan.trim(), values.mac.trim()];
  const key = `networks.${name}`;
  const nodes = vm.volumes.flatMap(({ replicas }) => replicas.map(({ node }) => node));
  return whenListed(useChoices(), ({ servers }) => {
    const common = commonBridges(servers.filter(({ node }) => nodes.includes(node)));
    // A change of the VLAN must not select another bridge unnoticed.
    const bridges = [...new Set([...common, ...(old?.bridge ? [old.bridge] : [])])];
    return h(JobForm, {
      fields: [
        !old && text("Name", "name"),
        row(list("Bridge", "bridge", bridges), text(VLAN, "vlan")),
        text(old ? "MAC address" : "MAC address (optional)", "mac"),
      ],
      request: changeVm(
        vm.name,
        {
          [`${key}.bridge`]: chosen(values.bridge, bridges),
          [`${key}.vlan`]: vlan || undefined,
          [`${key}.mac`]: (mac !== old?.mac && mac) || undefined,
        },
        old?.vlan && !vlan ? [`${key}.vlan`] : [],
      ),
      problem:
        (!bridges.length && "the VM's nodes have no network bridge in common") ||
        (old ? !mac && "enter a MAC address" : nameProblem(name, vm.details.networks)) ||
        networkProblem(vlan, mac),
      action: `${old ? "Change" : "Add"} ${name}`,
      onStarted,
    });
  });
}

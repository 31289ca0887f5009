// The fields that choose the servers, the storage and the hypervisor of a new VM.

import { el } from "../base/dom.js";
import { chosen, hinted, row, useFields } from "./fields.js";
import { signed } from "./signs.js";
import { commonBridges, commonVolumeGroups } from "./vm-choices.js";

/** @typedef {import("./fields.js").Option} Option */

/** No volume group has a slash in its name. */
const BLANK_DISK = "/";

/** @param {VmChoices} choices */
export function usePlacement({ servers, fileSystems }) {
  const { values, text, list } = useFields({
    first: "",
    second: "",
    fileSystem: "",
    group: "",
    blankDisk: "",
    hypervisor: "",
  });
  const all = servers.map(({ node }) => node);
  const first = chosen(values.first, all);
  const others = all.filter((node) => node !== first);
  const pair = [first, chosen(values.second, others)];
  const used = servers.filter(({ node }) => pair.includes(node));
  const bridges = commonBridges(used);
  const common = commonVolumeGroups(used);
  const hasGroups = used.every(({ volumeGroups }) => volumeGroups.length);
  /** @type {Option[]} */
  const ownGroups = !common.length && hasGroups ? [["", "The one on each node"]] : [];
  /** @type {Option[]} */
  const groups = [...common, ...ownGroups, [BLANK_DISK, "A new one on a blank disk"]];
  const group = values.fileSystem ? "" : chosen(values.group, groups);
  const blank = group === BLANK_DISK;
  const disk = values.blankDisk.trim();
  return {
    request: {
      target: {
        nodes: all.length > 2 ? pair : [],
        volumeGroup: (!blank && group) || undefined,
        disks: blank ? { "*": disk } : {},
        fileSystem: values.fileSystem || undefined,
      },
      hypervisor: values.hypervisor || undefined,
    },
    xen: (values.hypervisor || servers[0]?.hypervisor) === "XEN",
    /** @type {Option[]} */
    bridges: bridges.length ? bridges : [["", "None on both nodes"]],
    problem: blank && !disk.startsWith("/dev/") && "enter a blank disk, such as /dev/sdb",
    warnings: servers.map(
      ({ node, problem }) =>
        problem && !values.hypervisor && el("p", signed("doubtful", `On ${node}: ${problem}`)),
    ),
    fields: [
      all.length > 2 &&
        row(list("First node", "first", all), list("Second node", "second", others)),
      fileSystems.length > 0 &&
        list("Storage", "fileSystem", [
          ["", "A volume of its own"],
          ...fileSystems.map((name) => /** @type {Option} */ ([name, `Files on ${name}`])),
        ]),
      !values.fileSystem && list("Volume group", "group", groups),
      blank && text(hinted("Blank disk", "It must have this path on both nodes."), "blankDisk"),
    ],
    hypervisorField: list("Hypervisor", "hypervisor", [
      ["", "Automatic"],
      ["KVM", "KVM"],
      ["XEN", "Xen"],
      ["QEMU", "QEMU (a slow emulation for trials)"],
    ]),
  };
}

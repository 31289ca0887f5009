// The form that creates a VM.

import { useOnce } from "../base/answer.js";
import { el, h, useState } from "../base/dom.js";
import { gibBytes, isSize } from "../base/sizes.js";
import { chosen, hinted, more, row, useFields } from "./fields.js";
import { ImageUpload, listImages } from "./image-upload.js";
import { JobForm } from "./job-form.js";
import { signed } from "./signs.js";
import {
  commonBridges,
  commonVolumeGroups,
  imageOptions,
  isIso,
  useChoices,
  whenListed,
} from "./vm-choices.js";

/** @typedef {import("./fields.js").Option} Option */
/** @typedef {ReturnType<typeof useFields<typeof DEFAULTS>>} Fields */

const DEFAULTS = {
  name: "",
  source: "",
  path: "",
  pathNode: "",
  format: "",
  system: "",
  memory: "2",
  cpus: "2",
  disk: "20",
  first: "",
  second: "",
  fileSystem: "",
  group: "",
  blankDisk: "",
  bridge: "",
  cloudInit: "true",
  user: "",
  keys: "",
  address: "",
  gateway: "",
  dns: "",
  hypervisor: "",
  cpuModel: "",
  start: "true",
  startOn: "",
};

/** No name in the library has a slash. */
const FILE = "/";
const BLANK_DISK = "/";
const FORMATS = ["qcow2", "raw", "vmdk", "vhdx", "vhd", "vdi", "iso"];

/** @type {Record<string, { label: string, settings: Record<string, string> }>} */
const SYSTEMS = {
  "": { label: "Linux with BIOS", settings: {} },
  uefi: { label: "Linux with UEFI", settings: { firmware: "uefi" } },
  secure: {
    label: "Linux with UEFI, Secure Boot and TPM",
    settings: { firmware: "uefi", "secure-boot": "true", tpm: "true" },
  },
  windows: { label: "Windows with UEFI, Secure Boot and TPM", settings: { os: "windows" } },
};

const words = (/** @type {string} */ text) => text.split(/[\s,]+/).filter(Boolean);

/** @param {{ onStarted: () => void }} props */
export function CreateVm({ onStarted }) {
  return whenListed(useChoices(), (choices) => h(CreateForm, { choices, onStarted }));
}

/** @param {{ choices: VmChoices, onStarted: () => void }} props */
function CreateForm({ choices, onStarted }) {
  const { servers } = choices;
  const form = useFields(DEFAULTS);
  const { values, text, list, check } = form;
  const source = useSource(form, servers);
  const place = placement(form, choices);
  const login = source.request.image && firstBoot(form);
  const xen = (values.hypervisor || servers[0]?.hypervisor) === "XEN";
  const request = {
    type: "CreateVm",
    name: values.name.trim(),
    memoryBytes: gibBytes(values.memory),
    cpus: Number(values.cpus),
    diskBytes: gibBytes(values.disk),
    ...source.request,
    ...place.request,
    cloudInit: login?.request,
    hypervisor: values.hypervisor || undefined,
    cpuModel: (!xen && values.cpuModel.trim()) || undefined,
    settings: {
      ...(xen ? {} : SYSTEMS[values.system].settings),
      "start-on": (values.start && values.startOn) || undefined,
    },
    setUpSsh: true,
    start: !!values.start,
  };
  const sized =
    isSize(values.memory) && isSize(values.disk) && /^\d{1,3}$/.test(values.cpus.trim());
  const problem =
    (!request.name && "enter a name for the VM") ||
    source.problem ||
    (!sized && "the memory, the CPUs and the disk size must be positive numbers") ||
    place.problem ||
    login?.problem;
  const fields = [
    servers.map(
      ({ node, problem }) =>
        problem && !values.hypervisor && el("p", signed("doubtful", `On ${node}: ${problem}`)),
    ),
    text("Name", "name"),
    source.fields,
    !xen &&
      list(
        "Operating system and firmware",
        "system",
        Object.entries(SYSTEMS).map(([key, { label }]) => [key, label]),
      ),
    row(text("Memory in GiB", "memory"), text("CPUs", "cpus"), text("Disk in GiB", "disk")),
    place.fields,
    values.start &&
      servers.length > 1 &&
      list("Start on", "startOn", [
        ["", "The server with more free memory"],
        ...servers.map(({ node }) => node),
      ]),
    login?.fields,
    more(
      "More options",
      list("Hypervisor", "hypervisor", [
        ["", "Automatic"],
        ["KVM", "KVM"],
        ["XEN", "Xen"],
        ["QEMU", "QEMU (a slow emulation for trials)"],
      ]),
      !xen &&
        text(hinted("CPU model", "If empty, the best one that both nodes support."), "cpuModel"),
      check("Start the VM", "start"),
    ),
  ];
  return h(JobForm, { fields, request, problem, action: `Create ${request.name}`, onStarted });
}

/** The image or ISO, from the library or from a file. @param {Fields} form @param {ServerChoices[]} servers */
function useSource({ values, set, text, list }, servers) {
  const [uploaded, setUploaded] = useState("");
  const images = useOnce(listImages, uploaded).answer ?? [];
  const nodes = servers.map(({ node }) => node);
  /** @type {Option[]} */
  const options = [["", "Choose…"], ...imageOptions(images), [FILE, "A file on a node"]];
  const image = images.find(({ name }) => name === values.source);
  const isFile = values.source === FILE;
  const path = image?.name ?? (isFile ? values.path.trim() : "");
  const format = (image?.format ?? (values.format || path.replace(/.*\./, ""))).toLowerCase();
  const iso = image ? isIso(image) : format === "iso" || /\.iso$/i.test(path);
  const node = chosen(values.pathNode, nodes);
  const onAdded = (/** @type {string} */ name) => {
    set("source", name);
    setUploaded(name);
  };
  return {
    /** @type {{ iso?: string, image?: object }} */
    request: !path
      ? {}
      : iso
        ? { iso: path }
        : { image: { node, path, format: format.toUpperCase() } },
    problem:
      (!path && (isFile ? "enter the path of the file" : "choose an image or an ISO")) ||
      (isFile && !path.startsWith("/") && "enter a path that starts with a slash") ||
      (!iso && !FORMATS.includes(format) && "choose the format of the file"),
    fields: [
      list("Image or ISO", "source", options),
      isFile && [
        text(hinted("Path", "An ISO must be at this path on both nodes."), "path"),
        !/\.iso$/i.test(path) &&
          row(
            list("Node that has the file", "pathNode", nodes),
            list("Format", "format", [["", "From the file name"], ...FORMATS]),
          ),
      ],
      more("Upload an image or an ISO", h(ImageUpload, { onAdded })),
    ],
  };
}

/** The nodes, their storage and their network. @param {Fields} form @param {VmChoices} choices */
function placement({ values, text, list }, { servers, fileSystems }) {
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
      bridge: chosen(values.bridge, bridges) || undefined,
    },
    problem: blank && !disk.startsWith("/dev/") && "enter a blank disk, such as /dev/sdb",
    fields: [
      all.length > 2 &&
        row(list("First node", "first", all), list("Second node", "second", others)),
      fileSystems.length > 0 &&
        list("Storage", "fileSystem", [
          ["", "A volume of its own"],
          ...fileSystems.map((name) => /** @type {Option} */ ([name, `Files on ${name}`])),
        ]),
      row(
        !values.fileSystem && list("Volume group", "group", groups),
        list("Bridge", "bridge", bridges.length ? bridges : [["", "None on both nodes"]]),
      ),
      blank && text(hinted("Blank disk", "It must have this path on both nodes."), "blankDisk"),
    ],
  };
}

/** The settings for cloud-init. @param {Fields} form */
function firstBoot({ values, text, lines, check }) {
  const toggle = check("Set up the user and the network with cloud-init", "cloudInit");
  if (!values.cloudInit) return { request: undefined, problem: undefined, fields: toggle };
  const [address, gateway] = [values.address.trim(), values.gateway.trim()];
  return {
    request: {
      user: values.user.trim() || undefined,
      sshKeys: values.keys
        .split("\n")
        .map((key) => key.trim())
        .filter(Boolean),
      address: address || undefined,
      gateway: gateway || undefined,
      nameServers: words(values.dns),
    },
    problem:
      // A private key must not be sent.
      (values.keys.includes("PRIVATE KEY") &&
        "enter the public key, from the file that ends in .pub") ||
      (!values.keys.trim() &&
        "enter a public SSH key; a cloud image has no password, so nobody could log in without one") ||
      (!!gateway && !address && "enter an IP address, or clear the gateway to use DHCP"),
    fields: [
      toggle,
      text(hinted("User", "If empty, the image's own user gets the keys."), "user"),
      lines("Public SSH keys, one per line", "keys"),
      text(hinted("IP address", "Such as 10.0.0.50/24. If empty, the VM uses DHCP."), "address"),
      (address || gateway || values.dns) &&
        row(text("Gateway", "gateway"), text("Name servers", "dns")),
    ],
  };
}

// The form that creates a VM.

import { useOnce } from "../base/answer.js";
import { el, h, useState } from "../base/dom.js";
import { gibBytes, isSize } from "../base/sizes.js";
import { chosen, hinted, more, row, useFields } from "./fields.js";
import { dialogButton } from "./config-editor.js";
import { ImageUpload, isOva, listImages, OVA_ADVICE } from "./image-upload.js";
import { JobForm } from "./job-form.js";
import { imageOptions, isIso, networkProblem, useChoices, VLAN, whenListed } from "./vm-choices.js";
import { openImport } from "./vm-import.js";
import { usePlacement } from "./vm-placement.js";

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
  bridge: "",
  vlan: "",
  mac: "",
  cloudInit: "true",
  user: "",
  keys: "",
  address: "",
  gateway: "",
  dns: "",
  cpuModel: "",
  start: "true",
  startOn: "",
};

/** No name in the library has a slash. */
const FILE = "/";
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
  const place = usePlacement(choices);
  const login = source.request.image && firstBoot(form);
  const xen = place.xen;
  const request = {
    type: "CreateVm",
    name: values.name.trim(),
    memoryBytes: gibBytes(values.memory),
    cpus: Number(values.cpus),
    diskBytes: gibBytes(values.disk),
    ...source.request,
    ...place.request,
    cloudInit: login?.request,
    bridge: chosen(values.bridge, place.bridges) || undefined,
    cpuModel: (!xen && values.cpuModel.trim()) || undefined,
    settings: {
      ...(xen ? {} : SYSTEMS[values.system].settings),
      "networks.lan.vlan": values.vlan.trim() || undefined,
      "networks.lan.mac": values.mac.trim() || undefined,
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
    networkProblem(values.vlan, values.mac) ||
    login?.problem;
  const fields = [
    place.warnings,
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
    row(list("Bridge", "bridge", place.bridges), text(VLAN, "vlan")),
    values.start &&
      servers.length > 1 &&
      list("Start on", "startOn", [
        ["", "The server with more free memory"],
        ...servers.map(({ node }) => node),
      ]),
    login?.fields,
    more(
      "More options",
      text(hinted("MAC address", "If empty, the cluster generates one."), "mac"),
      place.hypervisorField,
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
      (isOva(path) && OVA_ADVICE) ||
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
      el(
        "div.tools",
        el("span.faint", "For an export of VMware or VirtualBox:"),
        dialogButton("Import an OVA", openImport),
      ),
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

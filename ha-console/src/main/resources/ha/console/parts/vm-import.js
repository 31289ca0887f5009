// The dialog that imports an OVA file.

import { post } from "../base/api.js";
import { el, h, useState } from "../base/dom.js";
import { me } from "../base/live.js";
import { address } from "../base/route.js";
import { gibBytes, isSize } from "../base/sizes.js";
import { field } from "./command-dialog.js";
import { chosen, hinted, more, row, useFields } from "./fields.js";
import { progressBar } from "./image-upload.js";
import { jobButton, openDialog } from "./job-dialog.js";
import { JobForm } from "./job-form.js";
import { closeButton } from "./modal.js";
import { discardOva, openOva, ovaFile, releaseOva } from "./ova-file.js";
import { refused } from "./panel.js";
import { networkProblem, useChoices, VLAN, whenListed } from "./vm-choices.js";
import { usePlacement } from "./vm-placement.js";

const TITLE = "Import an OVA file";

export const importButton = () => jobButton("Import", TITLE, ImportVm, {});
export const openImport = () => openDialog(TITLE, ImportVm, {});

/** Shows the import on every page. */
export function ImportNotice() {
  const file = ovaFile.use();
  if (!file) return null;
  const text =
    file.progress?.text ?? `${file.vm ? "Ready" : "Failed"}. Click Import on the VMs page.`;
  return el(
    "div.truth",
    el("a", { href: address("vms") }, `Import of ${file.label}: ${text}`),
    el("button", { onClick: discardOva }, "Discard"),
  );
}

/** @param {{ onStarted: () => void }} props */
function ImportVm({ onStarted }) {
  const file = ovaFile.use();
  if (file?.id && file.vm) return h(CheckedFile, { id: file.id, vm: file.vm, onStarted });
  if (!file?.progress) return h(FileForm, { error: file?.error });
  return el(
    "form",
    el("p", file.label),
    progressBar(file.progress),
    el("div.buttons", discardButton(), closeButton("Continue in the background")),
  );
}

const discardButton = () =>
  el("button", { type: "button", onClick: discardOva }, "Choose another file");

/** @param {{ error?: Error }} props */
function FileForm({ error }) {
  const [path, setPath] = useState("");
  const onChange = (/** @type {{ currentTarget: HTMLInputElement }} */ { currentTarget }) =>
    currentTarget.files?.[0] && openOva(currentTarget.files[0]);
  const onSubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (path.trim()) openOva(path.trim());
  };
  return el(
    "form",
    { onSubmit },
    el("p", "Shut the guest down before you export it. Keep the original until the copy works."),
    el("label.field", el("span", "OVA file to upload"), el("input", { type: "file", onChange })),
    field(
      hinted(`Or its path on ${me().node}`, "A file on a mounted share needs no upload."),
      path,
      setPath,
    ),
    el("div", { role: "alert" }, error && refused(error)),
    el(
      "div.buttons",
      closeButton("Cancel"),
      el("button.primary", { disabled: !path.trim() }, "Read the file"),
    ),
  );
}

/** @typedef {{ id: string, vm: OvaSummary, onStarted: () => void }} ImportProps */

/** @param {ImportProps} props */
const CheckedFile = (props) =>
  whenListed(useChoices(), (choices) => h(ImportForm, { ...props, choices }));

/** @param {ImportProps & { choices: VmChoices }} props */
function ImportForm({ id, vm, choices, onStarted }) {
  const { values, text, check } = useFields({
    name: vm.name ?? "",
    memory: String(vm.memoryBytes / 2 ** 30),
    cpus: String(vm.cpus),
    newMacs: "",
    start: "true",
  });
  const place = usePlacement(choices);
  const networks = useNetworks(vm, place.bridges);
  const options = {
    name: values.name.trim(),
    memoryBytes: gibBytes(values.memory),
    ...place.request,
    bridge: networks.firstBridge,
    newMacs: !!values.newMacs,
    setUpSsh: true,
    start: !!values.start,
    settings: { cpus: values.cpus.trim(), ...networks.settings },
  };
  const sized = isSize(values.memory) && /^\d{1,3}$/.test(values.cpus.trim());
  return h(JobForm, {
    fields: [
      el("div.tools", el("p", `The file describes ${vm.description}.`), discardButton()),
      vm.unused.length > 0 && el("p.faint", `Not used: ${vm.unused.join("; ")}.`),
      place.warnings,
      text("Name", "name"),
      row(text("Memory in GiB", "memory"), text("CPUs", "cpus")),
      place.fields,
      networks.fields,
      check(hinted("Generate new MAC addresses", "To run the VM beside its original."), "newMacs"),
      check("Start the VM", "start"),
      more("More options", place.hypervisorField),
    ],
    request: { id, options },
    prepare: (request) => post("ova/plan", request),
    problem:
      (!options.name && "enter a name for the VM") ||
      (!sized && "the memory and the CPUs must be positive numbers") ||
      place.problem ||
      networks.problem,
    action: `Import ${options.name}`,
    onStarted: () => {
      onStarted();
      releaseOva();
      location.hash = address("vms");
    },
  });
}

/**
 * Several interfaces have no default bridge, because that would join separate networks.
 * @param {OvaSummary} vm @param {import("./fields.js").Option[]} bridges
 */
function useNetworks({ interfaces }, bridges) {
  const keys = interfaces.map(({ name }) => [`networks.${name}.bridge`, `networks.${name}.vlan`]);
  const { values, text, list } = useFields(Object.fromEntries(keys.flat().map((key) => [key, ""])));
  /** @type {import("./fields.js").Option[]} */
  const options = interfaces.length > 1 ? [["", "Choose…"], ...bridges] : bridges;
  const selected = keys.map(([bridge]) => chosen(values[bridge], options));
  return {
    firstBridge: selected[0] || undefined,
    settings: Object.fromEntries(
      keys.flatMap(([bridge, vlan], i) => [
        [bridge, selected[i] || undefined],
        [vlan, values[vlan].trim() || undefined],
      ]),
    ),
    problem:
      (keys.length > 1 && selected.includes("") && "choose a bridge for each network interface") ||
      keys.map(([, vlan]) => networkProblem(values[vlan])).find(Boolean),
    fields: interfaces.map(({ name, network }, i) =>
      row(
        list(`Bridge of ${name}${network && ` (${network})`}`, keys[i][0], options),
        text(interfaces.length > 1 ? `VLAN of ${name} (optional)` : VLAN, keys[i][1]),
      ),
    ),
  };
}

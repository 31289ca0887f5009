// Changing the memory and the CPUs of a VM. The daemon edits the configuration text.

import { useOnce } from "../base/answer.js";
import { post } from "../base/api.js";
import { el, h, useState } from "../base/dom.js";
import { nameOf, nodesOf } from "../base/looks.js";
import { gibBytes } from "../base/sizes.js";
import { field } from "./command-dialog.js";
import { Review } from "./config-editor.js";
import { jobButton } from "./job-dialog.js";
import { closeButton } from "./modal.js";
import { refused } from "./panel.js";
import { whenListed } from "./vm-choices.js";

/** @typedef {Answers["vms/plan-resize"]} Plan */

/** @param {ResourceStatus} resource */
export const resizeButton = (resource) =>
  jobButton("Resize", `Resize ${nameOf(resource)}`, VmResize, {
    vm: nameOf(resource),
    restarts: resource.managed && nodesOf(resource).length > 0,
  });

/** @param {{ vm: string, restarts: boolean, onStarted: () => void }} props */
function VmResize({ vm, restarts, onStarted }) {
  const asked = useOnce(() => post("vms/plan-resize", { vm }));
  const [plan, onPlan] = useState(/** @type {Plan | undefined} */ (undefined));
  const title = restarts ? `Resize and restart ${vm}` : `Resize ${vm}`;
  const change = plan && { ...plan, title, file: "<edited>", reason: `resized resource ${vm}` };
  return change
    ? h(Review, { change, onApplied: onStarted })
    : whenListed(asked, (current) => h(Sizes, { vm, current, onPlan }));
}

/** @param {{ vm: string, current: Plan, onPlan: (plan: Plan) => void }} props */
function Sizes({ vm, current, onPlan }) {
  const currentGib = current.memoryBytes / 2 ** 30;
  const [memory, setMemory] = useState(String(currentGib));
  const [cpus, setCpus] = useState(String(current.cpus));
  const [sent, setSent] = useState(/** @type {boolean | Error} */ (false));
  const onSubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!Number.isSafeInteger(gibBytes(memory)) || !/^\d{1,9}$/.test(cpus.trim()))
      return setSent(
        new Error("enter the memory as a number such as 1.5, and the CPUs as a whole number"),
      );
    setSent(true);
    // An unchanged size keeps its text in the VM's definition.
    post("vms/plan-resize", {
      vm,
      memoryBytes: Number(memory) === currentGib ? undefined : gibBytes(memory),
      cpus: Number(cpus) === current.cpus ? undefined : Number(cpus),
    }).then(onPlan, setSent);
  };
  return el(
    "form",
    { onSubmit },
    el("p", "A running VM restarts to get its new size."),
    field("Memory in GiB", memory, setMemory),
    field("CPUs", cpus, setCpus),
    el("div", { role: "alert" }, sent instanceof Error && refused(sent)),
    el(
      "div.buttons",
      closeButton("Cancel"),
      el("button.primary", { disabled: sent === true }, "Preview"),
    ),
  );
}

// Changing the memory and the CPUs of a VM. The daemon edits the configuration text.

import { post } from "../base/api.js";
import { el, h, useEffect, useState } from "../base/dom.js";
import { field } from "./command-dialog.js";
import { Review } from "./config-editor.js";
import { gibBytes } from "./job-form.js";
import { closeButton, Modal } from "./modal.js";
import { answered, refused } from "./panel.js";

/** @typedef {Answers["vms/plan-resize"]} Plan */

/** @param {{ vm: string, restarts: boolean, onClose: () => void }} props */
export function VmResize({ vm, restarts, onClose }) {
  const [asked, setAsked] = useState(/** @type {import("../base/answer.js").Asked<Plan>} */ ({}));
  const [plan, onPlan] = useState(/** @type {Plan | undefined} */ (undefined));
  useEffect(() => {
    post("vms/plan-resize", { vm }).then(
      (answer) => setAsked({ answer }),
      (refusal) => setAsked({ refusal }),
    );
  }, []);
  const title = restarts ? `Resize and restart ${vm}` : `Resize ${vm}`;
  const change = plan && { ...plan, title, file: "<edited>", reason: `resized resource ${vm}` };
  return h(
    Modal,
    { title: `Resize ${vm}`, onClose },
    change
      ? h(Review, { change, onApplied: onClose })
      : answered(asked, (current) => h(Sizes, { vm, current, onPlan })),
    !asked.answer && el("div.buttons", closeButton("Cancel")),
  );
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
    el("p", "A running VM restarts to get its new size. To grow its disk, use the Volumes page."),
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

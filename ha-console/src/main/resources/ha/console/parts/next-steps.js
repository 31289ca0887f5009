// The leader's advice for a cluster without resources, as the steps of its setup.

import { capital, el } from "../base/dom.js";
import { jobButton } from "./job-dialog.js";
import { line } from "./offer.js";
import { explanation } from "./protection.js";
import { CreateVm } from "./vm-create.js";
import { importButton } from "./vm-import.js";

/** @param {{ steps: VerdictReason[] }} props */
export const NextSteps = ({ steps }) =>
  el(
    "div.stack.protection",
    el("ol.next-steps", steps.map(step)),
    steps.length > 1 &&
      el("p", "To be guided through the setup, run on a server: ", line("hactl init --vms")),
  );

/** @param {VerdictReason} reason */
const step = (reason) =>
  el(
    "li",
    explanation({ ...reason, text: capital(reason.text) }),
    reason.code === "cluster-empty" &&
      el("div.tools", jobButton("Create a VM", "Create a VM", CreateVm, {}), importButton()),
  );

// Starts the job that evens out the load of the servers.

import { el, h } from "../base/dom.js";
import { jobButton } from "./job-dialog.js";
import { JobForm } from "./job-form.js";

export const balanceButton = () => jobButton("Balance", "Balance the VMs", BalanceForm, {});

/** @param {{ onStarted: () => void }} props */
const BalanceForm = ({ onStarted }) =>
  h(JobForm, {
    fields: el(
      "p",
      "Evens out the memory and the CPU load of the servers with few live migrations. The VMs keep running.",
    ),
    request: { type: "BalanceVms" },
    action: "Migrate",
    onStarted,
  });

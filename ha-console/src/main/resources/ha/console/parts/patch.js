// Starts and shows the job that updates and reboots the servers.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el, h } from "../base/dom.js";
import { useFields } from "./fields.js";
import { jobButton } from "./job-dialog.js";
import { JobForm } from "./job-form.js";
import { jobInterval, Jobs } from "./jobs.js";

/** @param {{ name: string }} props */
export function Patch({ name }) {
  const { answer } = useAnswer(
    () => get("jobs"),
    "",
    ({ jobs }) => jobInterval(jobs),
  );
  const jobs = answer?.jobs.filter(({ plan }) => plan.kind === "PATCH").slice(-1) ?? [];
  return [
    el("p", "The cluster reboots one server at a time, and the VMs keep running."),
    jobs.length > 0 && h(Jobs, { asked: { answer: { jobs } } }),
    el("div.tools", jobButton("Patch servers", "Patch servers", PatchForm, { name })),
  ];
}

/** @param {{ name: string, onStarted: () => void }} props */
function PatchForm({ name, onStarted }) {
  const { values, list } = useFields({ node: "", mode: "UPDATE" });
  return h(JobForm, {
    fields: [
      list("Servers", "node", [
        ["", "All, one at a time"],
        [name, `Only ${name}`],
      ]),
      list("After the VMs have left a server", "mode", [
        ["UPDATE", "Install the updates, and reboot"],
        ["REBOOT", "Only reboot"],
        ["MANUAL", "Wait until I have rebooted it"],
      ]),
      el("p", "This console disconnects while its server reboots. The job continues."),
    ],
    request: { type: "PatchServers", nodes: values.node ? [values.node] : [], mode: values.mode },
    action: "Start",
    onStarted,
  });
}

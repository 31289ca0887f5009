// The virtual machines, their migrations and backups, and their jobs.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { cancelMigration, migrate, start, stop } from "../base/commands.js";
import { el, h, table } from "../base/dom.js";
import { may } from "../base/live.js";
import { allResources, nameOf, nodesOf, resourceLook } from "../base/looks.js";
import { resourceLink } from "../base/route.js";
import { Backups } from "../parts/backups.js";
import { consoleLinks } from "../parts/guest-console.js";
import { jobButton, JobDialog } from "../parts/job-dialog.js";
import { isImageJob, jobInterval, Jobs } from "../parts/jobs.js";
import { offer } from "../parts/offer.js";
import { heading, nothing, panel } from "../parts/panel.js";
import { state } from "../parts/signs.js";
import { RestoreAnyVm } from "../parts/vm-backups.js";
import { CreateVm } from "../parts/vm-create.js";
import { resizeButton } from "../parts/vm-resize.js";
import { migrationOf, migrationText } from "../parts/vm-summary.js";

/** @param {{ status: ClusterStatus }} props */
export function Vms({ status }) {
  const asked = useAnswer(
    () =>
      get("jobs").then(({ jobs }) => ({
        jobs: jobs.filter(
          (job) => !isImageJob(job) && (job.plan.target ?? job.plan.vm ?? job.plan.detail),
        ),
      })),
    "",
    ({ jobs }) => jobInterval(jobs),
  );
  const backups = status.backups ?? [];
  return [
    heading(
      "Virtual machines",
      "The Xen and KVM guests that the cluster manages.",
      jobButton("Create", "Create a VM", CreateVm, {}),
    ),
    panel("VMs", VmTable, { status }),
    panel(
      "Backups",
      Backups,
      { backups },
      backups.length > 0 && jobButton("Restore", "Restore a VM", RestoreAnyVm, {}),
    ),
    panel("Jobs", Jobs, { asked }),
    h(JobDialog, {}),
  ];
}

/** @param {{ status: ClusterStatus }} props */
function VmTable({ status }) {
  const vms = allResources(status).filter((resource) => resource.vm);
  if (!vms.length) return nothing("The cluster has no VMs.");
  const operator = may("OPERATOR");
  return table(
    ["VM", "State", "Live migration", ...(operator ? ["Commands"] : [])],
    vms.map((vm) => {
      const migration = migrationOf(vm);
      const commands = migration
        ? [offer(!!migration.progress && cancelMigration(vm.id))]
        : [
            offer(vm.targetRole === "STOPPED" ? start(vm.id) : stop(vm.id)),
            offer(nodesOf(vm).length > 0 && vm.managed && migrate(vm.id)),
            resizeButton(vm),
          ];
      return [
        resourceLink(vm.id),
        state(resourceLook(vm)),
        migrationText(vm),
        ...(operator ? [el("div.tools", commands, consoleLinks(nameOf(vm)))] : []),
      ];
    }),
  );
}

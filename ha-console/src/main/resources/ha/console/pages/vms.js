// The virtual machines, their migrations and backups, and their jobs.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { cancelMigration, migrate, start, stop } from "../base/commands.js";
import { el, h } from "../base/dom.js";
import { may } from "../base/live.js";
import { nameOf, nodesOf } from "../base/looks.js";
import { address } from "../base/route.js";
import { Backups } from "../parts/backups.js";
import { jobButton, JobDialog } from "../parts/job-dialog.js";
import { isImageJob, jobInterval, Jobs } from "../parts/jobs.js";
import { offer } from "../parts/offer.js";
import { heading, panel } from "../parts/panel.js";
import { useUsage } from "../parts/usage.js";
import { RestoreAnyVm } from "../parts/vm-backups.js";
import { balanceButton } from "../parts/vm-balance.js";
import { CreateVm } from "../parts/vm-create.js";
import { importButton } from "../parts/vm-import.js";
import { VmList } from "../parts/vm-list.js";
import { migrationOf } from "../parts/vm-summary.js";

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
      importButton(),
      status.nodes.length - status.witnesses.length > 1 && balanceButton(),
    ),
    panel("VMs", VmList, {
      status,
      usage: useUsage(),
      commands: may("OPERATOR") ? commands : undefined,
    }),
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

/** @param {ResourceStatus} vm */
function commands(vm) {
  const migration = migrationOf(vm);
  return [
    migration
      ? offer(!!migration.progress && cancelMigration(vm.id))
      : [
          offer(vm.targetRole === "STOPPED" ? start(vm.id) : stop(vm.id)),
          offer(nodesOf(vm).length > 0 && vm.managed && migrate(vm.id)),
        ],
    may("ADMIN") && el("a", { href: address("screen", nameOf(vm)) }, "Screen"),
  ];
}

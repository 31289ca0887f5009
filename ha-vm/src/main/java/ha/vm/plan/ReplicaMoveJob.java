package ha.vm.plan;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.Sizes;
import ha.model.definition.ResyncRates;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.job.ReplicaMove;
import ha.model.job.VmTarget;
import ha.model.message.Fix;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeSnapshot;
import ha.storage.plan.KnownVolumes;
import ha.storage.plan.Preflight;
import ha.storage.plan.VolumeReplication;
import ha.vm.InvalidVmException;
import ha.vm.VmPlanner;
import ha.vm.image.ImageRequests;
import ha.vm.ssh.SshSteps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Plans the job that moves a replica of a VM to another server, while the VM runs. */
record ReplicaMoveJob(JobContext context, JobDraft draft, VmPlanner planner, ReplicaMove move) {
  /** The throughput of a 1 Gbit/s link, in MiB/s. */
  private static final int GIGABIT_RATE = 100;

  JobPlan plan() throws Refusal, InvalidVmException {
    if (!context.supports(ReplicaMove.FORMAT)) {
      throw new Refusal(ApiError.upgradeRequired(VmPlanner.MOVE_UNSUPPORTED));
    }
    Preflight preflight = new Preflight(draft);
    ManagedVolume volume = new KnownVolumes(preflight).idle(planner.volume().orElseThrow().name());
    VmRecord old = planner.record().orElseThrow();
    VmRecord vm = old.with(planner.spec(), old.devices());
    requireSuitableServer(preflight, vm);

    var target =
        new VolumeRequest.StorageTarget(
            List.of(), vm.spec().value("storage.volume-group"), new TreeMap<>(), Optional.empty());
    JobPlan copy =
        new VolumeReplication(
                context,
                preflight,
                new VolumeRequest.ReplicateVolume(volume.name(), Optional.of(move.to()), target),
                draft)
            .move(volume, move, List.of(new JobStep(JobAction.RECORD_VM, vm.name(), List.of())));
    announceMigration(vm);
    announceCopy(vm, volume, copy);
    move.from().ifPresent(from -> announceLeftovers(volume, from, copy));

    return new PlanBuilder(VmTarget.of(vm, Optional.empty()))
        .on(List.of(move.to()), JobAction.VALIDATE_VM)
        .add(vm.spec().flag("ssh-setup") ? SshSteps.between(copy.volumes().getFirst()) : List.of())
        .then(copy)
        .plan(copy.kind(), copy.volumes());
  }

  /** The new server must be able to run the VM before the old one is given up. */
  private void requireSuitableServer(Preflight preflight, VmRecord vm) throws Refusal {
    VmSpec spec = vm.spec();
    if (!context.definitions().servers().contains(move.to())) {
      throw Refusal.invalid(
          "'" + move.to() + "' is not one of the nodes that can run resources",
          "choose two of these nodes: " + Phrases.list(context.definitions().servers()));
    }
    if (context.isOnStandby(move.to())) {
      throw Preflight.notReady(move.to() + " is in standby", Fix.hactl("unstandby", move.to()));
    }
    Optional<HypervisorType> hypervisor = Optional.of(spec.hypervisor());
    new VmHosts(preflight, List.of(move.to()), hypervisor).requireFreeName(vm.name());
    List<NodeName> pair = List.of(move.kept(), move.to());
    VmHosts hosts = new VmHosts(preflight, pair, hypervisor);
    hosts.requireMemory(spec.memoryBytes());
    hosts.requireFirmware(spec, vm.platform());
    for (String network : spec.networks()) {
      hosts.bridge(Optional.of(spec.bridge(network)));
    }
    if (spec.iso().isPresent()) {
      new ImageRequests(context, preflight, draft)
          .requireUsable(spec.value(VmSpec.ISO).orElseThrow(), true, pair);
      hosts.requireIso(spec.iso().get());
    }
  }

  private void announceMigration(VmRecord vm) throws Refusal {
    if (context.isStopped(vm.name())
        || move.from().filter(from -> context.isPromoted(vm.volume(), from)).isEmpty()) {
      return;
    }
    try {
      var _ = context.moves().checked(Map.of(vm.name(), move.kept()));
    } catch (Refusal e) {
      throw Preflight.notReady(
          e.error().message(),
          Fix.hactl("stop", vm.name()).after("fix that, or accept the downtime and first run"));
    }
    draft.warnings.add(
        "%s migrates live to %s before its replica moves.".formatted(vm.name(), move.kept()));
  }

  private void announceCopy(VmRecord vm, ManagedVolume volume, JobPlan copy) {
    long bytes = volume.disks().stream().mapToLong(ManagedVolume::backingBytes).sum();
    ResyncRates rates = ResyncRates.of(context.definitions());
    draft.warnings.add(
        ("%s has only one replica, on %s, and cannot fail over until %s are copied to %s. That"
                + " takes about %s with 1 Gbit/s, and up to %s while its disks are busy.")
            .formatted(
                vm.name(),
                move.kept(),
                Sizes.rounded(bytes),
                move.to(),
                time(bytes, Math.min(GIGABIT_RATE, rates.maximum())),
                time(bytes, Math.min(GIGABIT_RATE, rates.minimum()))));
    if (copy.steps().stream().anyMatch(step -> step.action() == JobAction.VERIFY)) {
      draft.warnings.add(
          "Before that, the job reads and compares both replicas. The VM can still fail over during"
              + " that comparison.");
    }
    if (context.definitions().backup().isPresent()) {
      draft.warnings.add(
          "No backup of " + vm.name() + " runs during the job, and the next one is a full backup.");
    }
  }

  private static String time(long bytes, int mibPerSecond) {
    long minutes = Math.ceilDiv(bytes, (60L * mibPerSecond) << 20);
    return minutes < 180
        ? Phrases.counted(minutes, "minute")
        : Math.ceilDiv(minutes, 60) + " hours";
  }

  private void announceLeftovers(ManagedVolume volume, NodeName from, JobPlan copy) {
    for (VolumeSnapshot snapshot : volume.snapshots()) {
      if (snapshot.spec().nodes().contains(move.kept())) {
        draft.warnings.add(
            "The snapshot '%s' is not copied to %s. It remains only on %s%s."
                .formatted(
                    snapshot.name(),
                    move.to(),
                    move.kept(),
                    snapshot.spec().nodes().contains(from) ? ", and is deleted on " + from : ""));
      }
    }
    if (copy.volumes().stream().anyMatch(ManagedVolume::isOldReplica)) {
      draft.warnings.add(
          "The old replica keeps its space on %s until you delete it with hactl volume remove."
              .formatted(from));
    }
  }
}

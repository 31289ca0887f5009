package ha.core.api.config;

import ha.agents.guest.ConfiguredVm;
import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.api.VmErrors;
import ha.api.VolumeError;
import ha.core.api.view.ApiView;
import ha.host.domain.TypedVms;
import ha.jobs.JobLocks;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MountedFileSystem;
import ha.model.job.ReplicaMove;
import ha.model.message.Fix;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFiles;
import ha.vm.InvalidVmException;
import ha.vm.VmChange;
import ha.vm.VmPlanner;
import ha.vm.job.VmJobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The changes that a new configuration makes to the section {@code vms}.
 *
 * @param risks the disks that it takes away from guests, and the VMs from tokens
 */
record VmEdits(List<ApplyAnswer.VmPreview> previews, List<String> risks) {
  static final VmEdits NONE = new VmEdits(List.of(), List.of());

  /** Refuses a change that no job could carry out. */
  static VmEdits of(ApplyRequest request, Definitions next, ApiView view) throws Refusal {
    Map<ResourceId, VmSpec> before =
        view.definitions().map(Definitions::vms).orElseGet(TreeMap::new);
    Set<ResourceId> edited = new TreeSet<>(before.keySet());
    edited.addAll(next.vms().keySet());
    edited.removeIf(name -> Objects.equals(before.get(name), next.vms().get(name)));
    for (ResourceId name : edited) {
      new JobLocks(JobFeatures.ALL, view.record().jobs()).requireFree(VmJobs.LOCK, name);
      VmSpec spec = next.vms().get(name);
      if (spec != null) {
        requireSameVm(name, spec, view);
        requireNotRenamed(name, spec, before, view);
        if (view.format() < ReplicaMove.FORMAT
            && VmPlanner.of(name, spec, TypedVms.of(view.record())).needsMoveFormat()) {
          throw new Refusal(ApiError.upgradeRequired(VmPlanner.MOVE_UNSUPPORTED));
        }
      }
    }
    requireSameMounts(next, view);

    // Such a command names its resource, and is not concerned with other VMs.
    boolean named = request.file().equals(ApplyRequest.EDITED);
    List<ApplyAnswer.VmPreview> previews = new ArrayList<>();
    List<String> risks = new ArrayList<>();
    List<ResourceId> unapplied = VmPlanner.unapplied(next, view.record());
    for (ResourceId name : next.vms().keySet()) {
      Optional<VmChange> reuse =
          before.containsKey(name) ? Optional.empty() : reuse(name, next, view);
      if (reuse.isPresent() || (unapplied.contains(name) && (edited.contains(name) || !named))) {
        List<VmChange> changes =
            Stream.concat(reuse.stream(), changes(name, next, view, edited.contains(name)).stream())
                .filter(change -> reuse.isEmpty() || !(change instanceof VmChange.VmCreation))
                .toList();
        previews.add(
            new ApplyAnswer.VmPreview(
                name, changes.stream().map(VmChange::text).toList(), edited.contains(name)));
        for (VmChange change : changes) {
          if (change instanceof VmChange.DiskDetachment(String disk)) {
            risks.add(
                name + " loses access to its disk " + disk + "; unmount it in the guest first");
          }
        }
      }
    }
    for (ResourceId name : before.keySet()) {
      if (!next.vms().containsKey(name)) {
        risks.addAll(
            view.record()
                .consoleAccess()
                .lossesOf(name, view.definitions().orElseThrow(), view.record().vms()));
      }
    }
    return new VmEdits(previews, risks);
  }

  /** Adds the effects of jobs, which the scheduler's plan does not contain. */
  PlanSummary addedTo(PlanSummary plan, Definitions next, ApiView view) {
    List<PlanSummary.Step> steps = new ArrayList<>(plan.steps());
    List<PlanSummary.Downtime> downtime = new ArrayList<>(plan.downtime());
    next.vms()
        .forEach((name, spec) ->
            view.reports()
                .forEach((node, report) -> {
                  if (previews.stream().anyMatch(vm -> vm.name().equals(name))
                      && VmPlanner.restarts(name, spec, view.record())
                      && ResourceChanges.mayRun(name, report)) {
                    steps.add(
                        new PlanSummary.Step(
                            "restart",
                            name.value(),
                            Optional.of(node),
                            Optional.of(node),
                            "its '" + VmSpec.RESTART_SERIAL + "' has increased",
                            Optional.of(name + " shuts down and boots again")));
                    downtime.add(new PlanSummary.Downtime(name, Duration.ZERO));
                  }
                }));
    return new PlanSummary(
            steps, downtime, plan.risks(), plan.failures(), plan.warnings(), plan.leftOff())
        .with(risks);
  }

  /** No job may be needed for it, but the owner may expect a blank VM. */
  private static Optional<VmChange> reuse(ResourceId name, Definitions next, ApiView view) {
    return VmPlanner.of(
            name, Objects.requireNonNull(next.vms().get(name)), TypedVms.of(view.record()))
        .record()
        .map(kept -> new VmChange.VmReuse(kept.volume()));
  }

  private static List<VmChange> changes(
      ResourceId name, Definitions next, ApiView view, boolean edited) throws Refusal {
    try {
      return VmPlanner.of(
              name, Objects.requireNonNull(next.vms().get(name)), TypedVms.of(view.record()))
          .changes();
    } catch (InvalidVmException e) {
      if (edited) {
        throw new Refusal(VmErrors.invalidChange(name, e.getMessage()));
      }
      return List.of(); // An earlier mistake must not block other changes.
    }
  }

  /**
   * Refuses changes that would reach the scheduler before any job has run, and would stop the
   * running guest.
   */
  private static void requireSameVm(ResourceId name, VmSpec spec, ApiView view) throws Refusal {
    VmRecord vm = view.record().vm(name).orElse(null);
    boolean inline =
        view.definitions()
            .filter(
                now -> !now.vms().containsKey(name) && ConfiguredVm.named(now, name).isPresent())
            .isPresent();
    // A VM that has left the section keeps its record, and can return while it is stopped.
    if (inline
        && (vm == null
            || !view.isSettled()
            || view.reports().values().stream()
                .anyMatch(report -> ResourceChanges.mayRun(name, report)))) {
      String command = vm == null ? "run: hactl vm convert " : "first run: hactl stop ";
      throw new Refusal(
          VmErrors.invalidChange(
              name, "it exists in the section 'resources'; to move it, " + command + name));
    }
    if (vm != null
        && (vm.hypervisor() != spec.hypervisor()
            || !vm.volume().equals(spec.volume(name))
            || !vm.spec().fileSystem().equals(spec.fileSystem()))) {
      throw new Refusal(
          VmErrors.invalidChange(
              name,
              "it was created for %s on the volume %s; keep both, or use another name for a new VM"
                  .formatted(
                      vm.hypervisor().text(),
                      vm.volume()
                          + vm.spec()
                              .fileSystem()
                              .map(" with file-system: %s"::formatted)
                              .orElse(""))));
    }
  }

  /**
   * A renamed VM keeps its volume, so a file from before the rename describes a new VM whose volume
   * cannot be created.
   */
  private static void requireNotRenamed(
      ResourceId name, VmSpec spec, Map<ResourceId, VmSpec> before, ApiView view) throws Refusal {
    if (before.containsKey(name) || spec.existingVolume().isPresent()) {
      return;
    }
    for (VmRecord other : view.record().vms()) {
      if (before.containsKey(other.name()) && other.volume().equals(spec.volume(name))) {
        throw new Refusal(
            VolumeError.VM_CHANGE_INVALID,
            "VM %s: its volume %s belongs to the VM %s"
                .formatted(name, other.volume(), other.name()),
            Fix.hactl("vm", "rename", other.name(), name)
                .after("to undo a rename, first stop the VM and run"),
            Fix.advice("for a new VM, set 'storage.name' to another volume name"));
      }
    }
  }

  /** The definitions of the VMs contain the paths of their files. */
  private static void requireSameMounts(Definitions next, ApiView view) throws Refusal {
    for (ManagedVolume volume : view.record().volumes()) {
      VolumeFiles place = volume.files().orElse(null);
      if (place != null
          && view.definitions()
              .flatMap(now -> mountOf(place, now))
              .filter(mount -> mount.provides(place))
              .isPresent()
          && mountOf(place, next).filter(mount -> !mount.provides(place)).isPresent()) {
        throw new Refusal(
            VolumeError.VOLUME_IN_USE,
            "the resource '%s' must keep its directory %s and its type %s, because the disks of '%s' are files there"
                .formatted(place.mount(), place.directory(), place.type(), volume.name()),
            Fix.advice("to move a VM to another file system, back it up and restore it there"));
      }
    }
  }

  private static Optional<MountedFileSystem> mountOf(VolumeFiles place, Definitions definitions) {
    return definitions.primitives().stream()
        .filter(resource -> resource.id().equals(place.mount()))
        .findFirst()
        .flatMap(MountedFileSystem::of);
  }
}

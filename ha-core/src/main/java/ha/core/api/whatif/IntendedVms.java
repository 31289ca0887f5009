package ha.core.api.whatif;

import ha.core.api.view.ApiView;
import ha.core.api.view.StoppedVms;
import ha.core.controller.plan.EffectiveConfig;
import ha.core.controller.plan.PlanInputs;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.MemoryBudget;
import ha.model.definition.SourcePosition;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.PromotionScore;
import ha.model.vm.HostReport;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.policy.whatif.Injection;
import ha.policy.whatif.WhatIf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the scheduler's input as if the jobs for all typed VMs had finished. */
public final class IntendedVms {
  private final Definitions next;
  private final ApiView view;
  private final Set<ResourceId> started = new TreeSet<>();
  private final Map<ResourceId, List<NodeName>> replicas = new TreeMap<>();
  private final List<Injection> attributes = new ArrayList<>();

  public IntendedVms(Definitions next, ApiView view) {
    this.next = next;
    this.view = view;
    StoppedVms.meantToRun(next, view.record(), view.at()).keySet().stream()
        .filter(this::isNew)
        .forEach(started::add);
  }

  /** Assumes that the VM is meant to run, and that it gets these volumes. */
  public IntendedVms running(ResourceId vm, List<ManagedVolume> volumes) {
    started.add(vm);
    volumes.forEach(volume -> replicas.put(volume.name(), volume.nodes()));
    return this;
  }

  /** A server reports its capacity only once the cluster has a VM. */
  public IntendedVms withFreeMemory(NodeName node, long bytes) {
    if (new MemoryBudget(next, view.record().attributes()).capacity(node).isEmpty()) {
      attributes.add(new Injection.Attribute(node, HostReport.MEMORY, Long.toString(bytes >> 20)));
    }
    return this;
  }

  /** The VMs that do not exist yet, and are meant to run. */
  List<ResourceId> newVms() {
    return started.stream().filter(this::isNew).toList();
  }

  private boolean isNew(ResourceId vm) {
    return view.record().vm(vm).filter(VmRecord::complete).isEmpty();
  }

  public PlanInputs inputs() {
    PlanInputs now = view.planInputs(next);
    List<Injection> assumed = new ArrayList<>(attributes);
    List<Constraint> bans = new ArrayList<>();
    Set<ResourceId> released = new TreeSet<>(started);
    next.vms()
        .forEach((vm, spec) -> {
          if (view.record()
              .vm(vm)
              .filter(old -> old.spec().memoryBytes() == spec.memoryBytes())
              .isEmpty()) {
            String size = HostReport.utilization(MemoryBudget.KIND, vm);
            next.servers()
                .forEach(node ->
                    assumed.add(
                        new Injection.Attribute(node, size, Long.toString(spec.memoryBytes()))));
          }
          ResourceId volume = spec.volume(vm);
          if (started.contains(vm)
              && spec.fileSystem().isEmpty()
              && view.record().volume(volume).filter(ManagedVolume::complete).isEmpty()) {
            released.add(volume);
            List<NodeName> pair = replicas.getOrDefault(volume, spec.storageNodes());
            for (NodeName node : next.servers()) {
              if (pair.isEmpty() || pair.contains(node)) {
                assumed.add(new Injection.Attribute(node, PromotionScore.attribute(volume), "1"));
              } else {
                bans.add(ban(volume, node));
              }
            }
          }
        });
    Definitions effective = released(now.definitions(), released, bans);
    return new PlanInputs(
        effective, WhatIf.apply(effective, now.snapshot(), now.at(), assumed).snapshot(), now.at());
  }

  /** Ends the stops of these resources, and the bans that keep the scheduler from probing them. */
  private Definitions released(
      Definitions effective, Set<ResourceId> resources, List<Constraint> bans) {
    Stream<Constraint> kept =
        effective.constraints().stream()
            .filter(constraint ->
                !(constraint instanceof Constraint.Location hold
                    && hold.discovery() == Constraint.Discovery.NEVER
                    && resources.containsAll(hold.named())
                    && !next.constraints().contains(hold)));
    return EffectiveConfig.apply(
        effective.withConstraints(Stream.concat(kept, bans.stream()).toList()),
        resources.stream()
            .map(id -> new OperatorOverride.TargetRole(id, Role.STARTED, Optional.empty()))
            .map(start -> new ClusterRecord.OverrideFact(start, view.at(), LedgerEntry.CLUSTER, ""))
            .toList(),
        view.at());
  }

  private static Constraint ban(ResourceId volume, NodeName node) {
    return new Constraint.Location(
        volume + "-no-replica-on-" + node,
        new Constraint.Selector.Ids(List.of(volume)),
        Optional.empty(),
        new Constraint.Preference.OfNode(node, Score.MINUS_INFINITY),
        Constraint.Discovery.ALWAYS,
        SourcePosition.NONE);
  }
}

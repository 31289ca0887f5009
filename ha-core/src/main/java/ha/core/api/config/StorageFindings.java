package ha.core.api.config;

import ha.api.NodeLacks;
import ha.api.NodeNeeds;
import ha.api.RequestError;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.message.Coded;
import ha.model.ownership.DiskLocation;
import ha.model.ownership.DiskRule;
import ha.model.ownership.DrbdFencingReport;
import ha.model.ownership.UnreplicatedDisk;
import ha.model.ownership.VmDiskReport;
import ha.model.ownership.VmDiskSource;
import ha.model.yaml.syntax.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Refuses new storage that would lose writes in a failover. Only the servers know what is behind a
 * path or a DRBD resource's name, so the preview asks them.
 */
final class StorageFindings {
  private final ApiView view;
  private final Definitions next;
  private final List<VmDiskSource> vms;
  private final List<Primitive> volumes;

  StorageFindings(ApiView view, Definitions next) {
    this.view = view;
    this.next = next;
    vms = VmDiskSource.all(next);
    List<String> known =
        view.definitions().stream()
            .flatMap(now -> now.primitives().stream())
            .flatMap(resource -> DrbdVolumes.name(resource).stream())
            .toList();
    volumes =
        DrbdFencingReport.manualVolumes(next, view.record()).stream()
            .filter(volume -> !known.contains(DrbdVolumes.name(volume).orElseThrow()))
            .toList();
  }

  /** Adds the questions for each server that is online. */
  SortedMap<NodeName, NodeNeeds> addedTo(SortedMap<NodeName, NodeNeeds> needs) {
    SortedMap<NodeName, NodeNeeds> all = new TreeMap<>(needs);
    List<String> names = volumes.stream().flatMap(one -> DrbdVolumes.name(one).stream()).toList();
    for (NodeName node : next.servers()) {
      if (view.format() >= VmDiskReport.FORMAT
          && view.reports().containsKey(node)
          && !(vms.isEmpty() && names.isEmpty())) {
        NodeNeeds own = needs.getOrDefault(node, new NodeNeeds(List.of()));
        all.put(node, new NodeNeeds(own.needs(), vms, names));
      }
    }
    return all;
  }

  List<Finding> findings(List<NodeLacks> answers) {
    List<Finding> findings = new ArrayList<>();
    for (UnreplicatedDisk disk : newViolations(answers)) {
      findings.add(
          error(
              RequestError.VM_DISK_NOT_REPLICATED,
              disk.vm(),
              disk.text(),
              UnreplicatedDisk.ADVICE));
    }
    for (Primitive volume : volumes) {
      String name = DrbdVolumes.name(volume).orElseThrow();
      List<NodeName> nodes =
          answers.stream()
              .filter(one -> one.unfenced().contains(name))
              .map(NodeLacks::node)
              .toList();
      if (!nodes.isEmpty()) {
        findings.add(
            error(
                RequestError.DRBD_FENCING_MISSING,
                volume.id(),
                DrbdFencingReport.text(name, Phrases.all(nodes)),
                DrbdFencingReport.ADVICE));
      }
    }
    return findings;
  }

  /** A disk that already breaks the rule does not block other changes. */
  private List<UnreplicatedDisk> newViolations(List<NodeLacks> answers) {
    if (vms.isEmpty()) {
      return List.of();
    }
    DiskRule rule = new DiskRule(next);
    Definitions now = view.definitions().orElse(next);
    DiskRule former = new DiskRule(now);
    List<VmDiskSource> sources = VmDiskSource.all(now);
    List<UnreplicatedDisk> found = new ArrayList<>();
    for (VmDiskSource vm : vms) {
      List<DiskLocation> disks =
          answers.stream()
              .flatMap(one -> one.disks().getOrDefault(vm.vm(), List.of()).stream())
              .toList();
      List<DiskLocation> kept =
          sources.stream()
              .filter(old -> old.vm().equals(vm.vm()))
              .flatMap(old -> disks.stream().filter(disk -> isKept(disk, old, vm)))
              .toList();
      List<String> known =
          former.violations(vm.vm(), kept).stream().map(UnreplicatedDisk::path).toList();
      rule.violations(vm.vm(), disks).stream()
          .filter(disk -> !known.contains(disk.path()))
          .forEach(found::add);
    }
    return List.copyOf(found);
  }

  private boolean isKept(DiskLocation disk, VmDiskSource old, VmDiskSource vm) {
    return old.equals(vm)
        || old.names(disk.path())
        || DiskRule.foreignDisks(vm.vm(), view.definitions().orElse(next), view.record())
            .contains(disk.path());
  }

  private Finding error(Coded code, ResourceId resource, String text, String advice) {
    SourcePosition position =
        next.primitives().stream()
            .filter(one -> one.id().equals(resource))
            .map(Primitive::position)
            .findFirst()
            .orElse(SourcePosition.NONE);
    return new Finding(code, Finding.Severity.ERROR, position, text, "", advice);
  }
}

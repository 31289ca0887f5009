package ha.core.api.status;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.ownership.DiskRule;
import ha.model.ownership.DrbdFencingReport;
import ha.model.ownership.UnreplicatedDisk;
import ha.model.ownership.VmDiskReport;
import ha.model.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The problems of VMs and manual DRBD volumes that would lose writes in a failover. */
public final class StorageProblems {
  private StorageProblems() {}

  static List<StatusProblem> of(Definitions definitions, ClusterRecord record) {
    List<StatusProblem> all = new ArrayList<>();
    var reports = VmDiskReport.all(definitions, record);
    for (UnreplicatedDisk disk : DiskRule.reported(definitions, record)) {
      Optional<NodeName> server =
          VmDiskReport.lastServer(
              disk.vm(), reports.getOrDefault(disk.vm(), new TreeMap<>()), record);
      all.add(
          StatusProblem.of(
              Problem.Severity.WARNING,
              Optional.of(disk.vm()),
              Optional.empty(),
              new VmDiskNotReplicated(disk.path(), disk.text(), server)));
    }
    for (Primitive volume : DrbdFencingReport.manualVolumes(definitions, record)) {
      record
          .attributes()
          .forEach((node, attributes) -> {
            String cause = attributes.get(DrbdFencingReport.attribute(volume.id()));
            if (cause != null) {
              all.add(
                  StatusProblem.of(
                      Problem.Severity.WARNING,
                      Optional.of(volume.id()),
                      Optional.of(node),
                      new DrbdFencingMissing(DrbdVolumes.name(volume).orElseThrow(), node, cause)));
            }
          });
    }
    return all;
  }

  /** A VM has a disk that is neither replicated nor shared. */
  public record VmDiskNotReplicated(String disk, String cause, Optional<NodeName> server)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(cause)
          .next(
              server
                  .map(last -> "the cluster runs the VM only on " + last)
                  .orElse("the cluster does not start the VM, because its last server is unknown"))
          .fixes(Fix.advice(UnreplicatedDisk.ADVICE))
          .needsAction(true)
          .subject(disk);
    }
  }

  /** A node has not added the fencing policy to a manual DRBD volume. */
  public record DrbdFencingMissing(String volume, NodeName node, String cause)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(DrbdFencingReport.text(volume, node.value()))
          .next("the node has not added them: " + cause)
          .fixes(Fix.advice(DrbdFencingReport.ADVICE))
          .needsAction(true);
    }
  }
}

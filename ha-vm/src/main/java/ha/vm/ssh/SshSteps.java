package ha.vm.ssh;

import ha.jobs.LockScope;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.ImageDetail;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.volume.ManagedVolume;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps that let root log in between the two nodes of a volume, or of a copy of an image. */
public record SshSteps(NodeStep run) {
  /** One configuration change can create several VMs, whose jobs would write the same files. */
  public static final LockScope LOCK =
      new LockScope.Queueing(
          job ->
              job.plan().steps().stream()
                  .skip(job.position())
                  .filter(step ->
                      job.state() == JobState.RUNNING && step.action() == JobAction.CHECK_SSH)
                  .flatMap(step -> step.nodes().stream())
                  .toList(),
          JobAction.CREATE_SSH_KEY);

  public static final NodeHandlers<SshSteps> HANDLERS =
      new NodeHandlers<SshSteps>(SshSteps::new)
          .reporting(
              JobAction.CREATE_SSH_KEY,
              s -> new JobResult(Optional.empty(), List.of(), List.of(s.ssh().identity())))
          .on(JobAction.TRUST_SSH_KEY, s -> s.ssh().trust(s.run.job().result().identities()))
          .on(JobAction.CHECK_SSH, s -> s.ssh().check());

  /** Empty for a volume with one replica. */
  public static List<JobStep> between(ManagedVolume volume) {
    return between(volume.name(), volume.nodes(), true);
  }

  public static List<JobStep> between(
      ResourceId subject, List<NodeName> nodes, boolean mayAddKeys) {
    return Stream.of(JobAction.CREATE_SSH_KEY, JobAction.TRUST_SSH_KEY, JobAction.CHECK_SSH)
        .filter(action -> nodes.size() > 1 && (mayAddKeys || action == JobAction.CHECK_SSH))
        .map(action -> new JobStep(action, subject, nodes))
        .toList();
  }

  private MigrationSsh ssh() {
    NodeName peer =
        run.step().nodes().stream()
            .filter(node -> !node.equals(run.self()))
            .findFirst()
            .orElseThrow();
    return new MigrationSsh(
        new StorageTools(run.service(StorageHost.class)),
        end(run.self()),
        end(peer),
        MigrationKeys.SSH_DIRECTORY);
  }

  private MigrationSsh.SshEnd end(NodeName node) {
    return new MigrationSsh.SshEnd(
        node,
        ImageDetail.of(run.job())
            .map(image -> image.addresses().get(node))
            .orElseGet(() ->
                Objects.requireNonNull(run.job().plan().volume(run.step()).addresses().get(node))));
  }
}

package ha.storage.job;

import ha.api.ReplicaProblems.VolumeReplicasDiffer;
import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.volume.ManagedVolume;
import ha.vm.VmPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Problems of jobs and managed volumes, for the status. */
public interface JobProblems {
  static List<StatusProblem> of(ClusterRecord record, Set<NodeName> members) {
    List<StatusProblem> problems = new ArrayList<>();
    for (Job job : record.jobs()) {
      job.waitingFor().stream()
          .filter(node -> !members.contains(node))
          .map(node ->
              StatusProblem.of(
                  Problem.Severity.WARNING,
                  node,
                  new JobWaiting(job.id(), job.plan().title(), node)))
          .forEach(problems::add);
    }
    for (ManagedVolume volume : record.volumes()) {
      if (volume.isOldReplica() || (volume.isSingle() && volume.complete())) {
        NodeName node = volume.nodes().getFirst();
        problems.add(
            StatusProblem.of(
                Problem.Severity.WARNING,
                Optional.of(volume.name()),
                Optional.empty(),
                volume.isOldReplica()
                    ? new VolumeOldReplica(volume.asOnDisk().name(), node)
                    : new VolumeSingleReplica(volume.name(), node)));
        continue;
      }
      Optional<ProblemKind> kind =
          !volume.complete() && record.activeJob(volume.name()).isEmpty()
              ? Optional.of(new VolumeIncomplete(volume.name()))
              : volume
                  .verify()
                  .last()
                  .filter(result -> result.differentBytes() > 0)
                  .map(result -> new VolumeReplicasDiffer(volume.name(), result.differentBytes()));
      kind.map(found ->
              StatusProblem.of(
                  Problem.Severity.WARNING, Optional.of(volume.name()), Optional.empty(), found))
          .ifPresent(problems::add);
    }
    return problems;
  }

  /** The VMs that differ from their configuration while no job is working on them. */
  static List<StatusProblem> ofVms(ClusterRecord record, Definitions definitions) {
    VmJobs jobs = new VmJobs(record);
    List<StatusProblem> problems = new ArrayList<>();
    for (ResourceId vm : VmPlanner.unapplied(definitions, record)) {
      if (jobs.active(vm).isEmpty()) {
        Optional<Job> failed = jobs.failed(vm, Objects.requireNonNull(definitions.vms().get(vm)));
        problems.add(
            StatusProblem.of(
                Problem.Severity.WARNING,
                Optional.of(vm),
                Optional.empty(),
                new VmNotApplied(vm, failed.map(Job::id), failed.map(Job::cause).orElse(""))));
      }
    }
    return problems;
  }

  record VmNotApplied(ResourceId vm, Optional<Long> failedJob, String cause)
      implements ProblemKind {
    @Override
    public String text() {
      return "the configuration of the VM "
          + vm
          + " is not applied"
          + failedJob.map(id -> ", because job " + id + " did not finish: " + cause).orElse(" yet");
    }

    @Override
    public String next() {
      return failedJob.isPresent()
          ? "the cluster does not repeat the job"
          : "the cluster starts a job when both nodes and the VM's volume are ready";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(Fix.hactl("vm", "apply", vm).after("to retry now, run"));
    }
  }

  record JobWaiting(long job, String title, NodeName node) implements ProblemKind {
    @Override
    public String text() {
      return "job " + job + " (" + title + ") is waiting for " + node + ", which is offline";
    }

    @Override
    public String next() {
      return "the job continues when the node has rejoined";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.hactl("jobs", "cancel", job, "--force")
              .after("if the node is permanently lost, run"));
    }

    @Override
    public String subject() {
      return Long.toString(job);
    }
  }

  record VolumeIncomplete(ResourceId volume) implements ProblemKind {
    @Override
    public String text() {
      return "the volume "
          + volume
          + " is incomplete, because a job did not finish creating or removing it";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(Fix.hactl("volume", "remove", volume));
    }
  }

  record VolumeSingleReplica(ResourceId volume, NodeName node) implements ProblemKind {
    @Override
    public String text() {
      return "the volume " + volume + " has only one replica, on " + node;
    }

    @Override
    public String next() {
      return "it cannot fail over, and a disk failure loses its data";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(Fix.hactl("volume", "replicate").after("when a second server is online, run"));
    }
  }

  record VolumeOldReplica(ResourceId volume, NodeName node) implements ProblemKind {
    @Override
    public String text() {
      return node
          + " has an old replica of "
          + volume
          + ", which was changed or removed while that node was off";
    }

    @Override
    public String next() {
      return "the cluster never starts this replica";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(Fix.hactl("volume", "replicate").after("when " + node + " is online, run"));
    }
  }
}

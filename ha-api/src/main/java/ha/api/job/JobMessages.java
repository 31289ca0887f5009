package ha.api.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobResult;
import ha.model.message.Code;
import ha.model.message.CodedException;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The bodies of the endpoints for jobs. */
public interface JobMessages {
  /**
   * With {@code dryRun}, the nodes are checked and the job is planned, but nothing is changed.
   *
   * @param preview from the answer to a dry run; the request is refused if it would now make other
   *     changes
   */
  record JobRequest(
      VolumeRequest request,
      boolean dryRun,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> preview) {
    public JobRequest(VolumeRequest request, boolean dryRun, String reason) {
      this(request, dryRun, reason, Optional.empty());
    }
  }

  /**
   * The answer to a {@link JobRequest}.
   *
   * @param job its ID is 0 in a dry run; absent if the request needs no job
   * @param diff the change that the job will make to the configuration
   * @param yaml in a dry run for a VM: the configuration after the job
   * @param changes to VMs, disks, snapshots and backups
   * @param preview in a dry run: a checksum of the changes
   */
  record JobAnswer(
      Optional<Job> job,
      String diff,
      List<String> warnings,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> yaml,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PlannedChange> changes,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> preview) {
    public JobAnswer(Optional<Job> job, String diff, List<String> warnings) {
      this(job, diff, warnings, Optional.empty(), List.of(), Optional.empty());
    }

    public JobAnswer {
      warnings = List.copyOf(warnings);
      changes = List.copyOf(changes);
    }

    /** With the changes and warnings that only the client knows. */
    public JobAnswer plus(List<PlannedChange> moreChanges, List<String> moreWarnings) {
      return new JobAnswer(
          job,
          diff,
          Stream.concat(moreWarnings.stream(), warnings.stream()).toList(),
          yaml,
          Stream.concat(changes.stream(), moreChanges.stream()).toList(),
          preview);
    }
  }

  /**
   * The active jobs and the latest finished ones, oldest first.
   *
   * @param queued the jobs that wait for another job
   */
  record JobList(
      List<Job> jobs, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<QueuedJob> queued) {
    public JobList(List<Job> jobs) {
      this(jobs, List.of());
    }

    public JobList {
      jobs = List.copyOf(jobs);
      queued = List.copyOf(queued);
    }

    public Optional<Job> job(long id) {
      return jobs.stream().filter(job -> job.id() == id).findFirst();
    }

    /** The job for which {@code waiting} waits. */
    public Optional<Job> blocker(Job waiting) {
      return queued.stream()
          .filter(one -> one.job() == waiting.id())
          .findFirst()
          .flatMap(one -> job(one.waitsFor()));
    }
  }

  /** The ID of a job that waits for a lock, and that of the oldest job in its way. */
  record QueuedJob(long job, long waitsFor) {}

  /** With {@code force}, the job ends without a rollback. That needs its nodes to be offline. */
  record JobCancel(long id, boolean force) {}

  /** The volumes that the cluster has created, and the typed VMs on them. */
  record ManagedVolumeList(List<ManagedVolume> volumes, List<VmRecord> vms) {

    public ManagedVolumeList {
      vms = List.copyOf(vms);
      volumes = List.copyOf(volumes);
    }
  }

  /**
   * A request together with what the nodes have reported, for the leader.
   *
   * @param unanswered why a node has not reported, by its name
   */
  record JobSubmission(
      JobRequest request, List<HostInventory> hosts, SortedMap<NodeName, String> unanswered) {
    public JobSubmission {
      hosts = List.copyOf(hosts);
      unanswered = FixedMap.copyOf(unanswered);
    }
  }

  /** A node's report to the leader about its part of a step. */
  record StepReport(Job.StepId step, StepOutcome outcome) {}

  /** The state of a step on one node. */
  sealed interface StepOutcome {
    /** The node asks whether it may start. For a leader's step, this makes the leader try it. */
    record StepReady() implements StepOutcome {}

    record StepProgress(int percent) implements StepOutcome {}

    record StepDone(JobResult result) implements StepOutcome {}

    /** {@code code} is present if a program must recognize the cause. */
    record StepFailed(
        String cause, @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Code> code)
        implements StepOutcome {
      public StepFailed(String cause) {
        this(cause, Optional.empty());
      }

      public static StepFailed of(IOException error) {
        return new StepFailed(
            String.valueOf(error.getMessage()),
            error instanceof CodedException coded
                ? Optional.of(coded.error().code())
                : Optional.empty());
      }
    }

    record StepInterrupted() implements StepOutcome {}

    /** The leader asks itself whether the step waits for a node that is off. */
    record StepWatched() implements StepOutcome {}
  }

  /** The leader's answer to a {@link StepReport}. */
  record StepReply(StepVerdict verdict) {}

  /** The reporting node's next action. */
  enum StepVerdict {
    PROCEED,
    ASK_AGAIN,
    /** The job needs nothing more from this node in that step. */
    OVER
  }

  /** Asks for one job. */
  public record OfJob(long id) {}
}

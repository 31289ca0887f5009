package ha.cli.command.volume;

import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.SnapshotFindings;
import ha.model.volume.VolumeSnapshot;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Shows the snapshots of VMs. */
public final class SnapshotView {
  private SnapshotView() {}

  /**
   * One snapshot, also as JSON.
   *
   * @param nodes those that have a valid copy
   */
  public record SnapshotSummary(
      ResourceId vm,
      String name,
      String id,
      Instant created,
      SnapshotConsistency consistency,
      List<NodeName> nodes) {
    public static SnapshotSummary of(ResourceId vm, VolumeSnapshot snapshot) {
      return new SnapshotSummary(
          vm,
          snapshot.name(),
          snapshot.spec().id(),
          snapshot.created(),
          snapshot.consistency(),
          snapshot.spec().nodes());
    }

    public String age(Instant now) {
      return Times.rough(Durations.max(Duration.ZERO, Duration.between(created, now)));
    }
  }

  public static void list(Page page, List<SnapshotSummary> snapshots, Instant now) {
    if (snapshots.isEmpty()) {
      page.remark("There are no snapshots. To take one, run: hactl vm snapshot create VM NAME");
      return;
    }
    Table table = Table.of(5);
    table.row(
        Line.of(Tone.FAINT, "VM"),
        Line.of(Tone.FAINT, "SNAPSHOT"),
        Line.of(Tone.FAINT, "AGE"),
        Line.of(Tone.FAINT, "CONSISTENCY"),
        Line.of(Tone.FAINT, "VALID ON"));
    for (SnapshotSummary snapshot : snapshots) {
      table.row(
          Line.of(snapshot.vm().value()),
          Line.of(snapshot.name()),
          Line.of(snapshot.age(now)),
          Line.of(text(snapshot.consistency())),
          snapshot.nodes().isEmpty()
              ? Line.of(Tone.BAD, "no node")
              : Line.of(Phrases.list(snapshot.nodes())));
    }
    table.onto(page, 0);
  }

  public static String text(SnapshotConsistency consistency) {
    return switch (consistency) {
      case FROZEN -> "frozen";
      case CRASH_CONSISTENT -> "crash-consistent";
      case STOPPED -> "VM stopped";
    };
  }

  /** The result of a finished job of {@code hactl vm snapshot}. */
  static String done(Job job) {
    JobPlan plan = job.plan();
    ResourceId vm = plan.vmName().orElseThrow();
    String snapshot = "the snapshot '" + plan.snapshot().orElseThrow().name().orElseThrow() + "'";
    if (plan.kind() == JobPlan.JobKind.REMOVE_SNAPSHOT) {
      return snapshot + " of " + vm + " was removed";
    } else if (plan.kind() == JobPlan.JobKind.ROLL_BACK_SNAPSHOT) {
      boolean runs = plan.steps().getLast().action() == JobAction.WAIT_UNTIL_VM_STARTED;
      return vm + " was rolled back to " + snapshot + (runs ? ", and is running" : "");
    }
    VolumeSnapshot taken = SnapshotFindings.taken(job);
    return "%s of %s is on %s (%s%s)"
        .formatted(
            snapshot,
            vm,
            Phrases.all(taken.spec().nodes()),
            text(taken.consistency()),
            taken.held().isZero() ? "" : "; the guest waited " + Times.precise(taken.held()));
  }
}

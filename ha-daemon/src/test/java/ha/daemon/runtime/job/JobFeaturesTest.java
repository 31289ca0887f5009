package ha.daemon.runtime.job;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.core.api.config.JobFeatures;
import ha.host.schedule.VirtualTasks;
import ha.jobs.runtime.JobEnvironment;
import ha.jobs.runtime.JobRunner;
import ha.model.NodeName;
import ha.model.backup.CronTimes;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.YamlReader;
import ha.policy.options.QuartzCron;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class JobFeaturesTest {
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
      vms: {web: {disks: {root: {size: 1G}}}}
      """;

  @Test
  void asksAfterEachRevisionAndRetriesSlowly() {
    List<String> reasons = new ArrayList<>();

    Definitions definitions = YamlReader.definitionsIn("test", YAML).orElseThrow();
    ClusterRecord first = applied(ClusterRecord.EMPTY, "anna");
    VirtualTasks daemon = new VirtualTasks();
    var _ =
        new JobRunner(
            new NodeName("alice"), JobFeatures.ALL, daemon.tasks, new RefusingLeader(reasons));

    daemon.publish(definitions, first);
    daemon.pass(Duration.ofSeconds(40));
    daemon.publish(definitions, applied(first, "ben"));

    assertThat(reasons)
        .containsExactly("revision 1 by anna", "revision 1 by anna", "revision 2 by ben");
  }

  private static ClusterRecord applied(ClusterRecord record, String author) {
    return record.apply(
        record.position(), new LedgerEntry.DefinitionsApplied(Instant.EPOCH, YAML, author, ""));
  }

  @ParameterizedTest
  @EnumSource
  void everyStepHasAHandler(JobAction action) {
    assertThat(JobFeatures.ALL.handlers(action).actions()).contains(action);
  }

  @Test
  void everyRequestHasAJobType() {
    assertThat(requests(VolumeRequest.class).map(JobFeatures.ALL::of))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  private static Stream<Class<?>> requests(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(JobFeaturesTest::requests)
        : Stream.of(type);
  }

  private record RefusingLeader(List<String> reasons) implements JobEnvironment {
    @Override
    public Instant now() {
      return Instant.EPOCH;
    }

    @Override
    public CronTimes cronTimes() {
      return new QuartzCron();
    }

    @Override
    public void start(
        JobRequest request, Consumer<JobAnswer> accepted, Consumer<ApiError> refused) {
      reasons.add(request.reason());
      refused.accept(
          ApiError.of(Kind.REFUSED, VolumeError.VOLUME_NODE_UNAVAILABLE, "bob is offline"));
    }

    @Override
    public void report(StepReport report, Consumer<Optional<StepVerdict>> answered) {}

    @Override
    public void run(Job job, Consumer<StepOutcome> reached) {}

    @Override
    public void interrupt(Job.StepId step) {}
  }
}

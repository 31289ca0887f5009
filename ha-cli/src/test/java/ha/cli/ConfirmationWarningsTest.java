package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The warnings of a job that destroys data. */
final class ConfirmationWarningsTest extends CommandTest {
  @Test
  void theWarningsComeBeforeTheConfirmation() {
    String warning = "The disk 'data' was not attached then.";
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(), List.of()));
    daemon().on(Endpoints.START_JOB, _ -> new JobAnswer(Optional.empty(), "", List.of(warning)));

    Run asked = run().terminal().typing("no\n").hactl("vm", "snapshot", "rollback", "web", "old");

    assertThat(asked.out() + asked.err()).containsSubsequence(warning, "Type the name");
    assertThat(run().hactl("vm", "snapshot", "rollback", "web", "old").out()).contains(warning);
    assertThat(run().hactl("vm", "snapshot", "rollback", "web", "old", "-o", "json").out())
        .doesNotContain(warning);
    assertThat(daemon().received(JobRequest.class)).allMatch(JobRequest::dryRun);
  }
}

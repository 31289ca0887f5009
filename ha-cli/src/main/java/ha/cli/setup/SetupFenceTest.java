package ha.cli.setup;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.FenceChecks;
import ha.api.NodeStatus;
import ha.api.Queries;
import ha.api.Reply;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.volume.JobFollower;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.PatchDetail;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import ha.setup.preflight.PreflightIssue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Fences the servers of a new cluster while they have no VM, to see that their fencing works. */
record SetupFenceTest(Context context, SetupQuestions questions) {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration JOB_REQUEST = Duration.ofMinutes(2);
  private static final Duration RETRY = Duration.ofSeconds(3);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

  /**
   * Whether to test the new fencing level of a cluster that is in use. A script must ask for that,
   * because the servers restart.
   */
  boolean isAcceptedInUse(List<NodeName> servers) throws SetupFailure {
    if (questions.prepared() || !questions.dialogue().canAsk()) {
      return questions.written("fence-test").map(Boolean::parseBoolean).orElse(false);
    }
    return servers.stream().anyMatch(node -> !checks(node).untestedLevels().isEmpty())
        && questions.yes(
            "fence-test",
            "Test the fencing now? Each server restarts. VMs migrate live, and other resources"
                + " restart.",
            true);
  }

  /** Tests another server, and waits until it is back. Returns the exit code. */
  int of(String server) {
    return start(server).map(job -> new JobFollower(context).follow(job)).orElse(ExitCode.OK);
  }

  /** Tests the server that runs the setup, after this command has ended. */
  void afterExit(String here) {
    start(here)
        .ifPresent(job ->
            questions
                .dialogue()
                .say(
                    "In half a minute, the cluster fences %s to test that too, which ends this session. When %1$s is back, see the result with: hactl jobs wait %d"
                        .formatted(here, job.id())));
  }

  /** Empty if the server has nothing to test, or the answers file has turned the test off. */
  private Optional<Job> start(String server) {
    NodeName node = new NodeName(server);
    if (!questions.written("fence-test").map(Boolean::parseBoolean).orElse(true)
        || checks(node).untestedLevels().isEmpty()) {
      return Optional.empty();
    }
    questions.dialogue().say("Testing the fencing of " + server + ", which restarts that server");
    var request = new VolumeRequest.PatchServers(List.of(node), PatchDetail.PatchMode.TEST_FENCING);
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      switch (new Session(context)
          .attempt(Endpoints.START_JOB, new JobRequest(request, false, "setup"), JOB_REQUEST)) {
        case Reply.Done<JobAnswer>(JobAnswer answer) -> {
          return answer.job();
        }
        case Reply.Failed<JobAnswer>(ApiError error) -> {
          // Another job may be about to end.
          if (System.nanoTime() - end > 0) {
            questions
                .dialogue()
                .concern(
                    new PreflightIssue(
                        Optional.empty(),
                        PreflightIssue.Severity.WARNS,
                        "The fencing of " + server + " was not tested: " + error.message(),
                        "to test it later, run: hactl patch " + server));
            return Optional.empty();
          }
          LockSupport.parkNanos(RETRY.toNanos());
        }
      }
    }
  }

  /** A server that has just booted has not checked the other's devices yet. */
  private FenceChecks checks(NodeName node) {
    Session session = new Session(context);
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      FenceChecks checks = session.ask(Endpoints.FENCE_CHECKS, new Queries.OfNode(node));
      if (checks.checks().stream().allMatch(check -> check.state() == NodeStatus.CheckState.OK)
          || System.nanoTime() - end > 0) {
        return checks;
      }
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
  }
}

package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.HostProblem;
import ha.core.controller.state.PendingHostChecks;
import ha.daemon.runtime.host.StateDiskCheck.Space;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostMonitorTest {
  private static final MonoTime NOW = new MonoTime(0);
  private static final Path STATE = Path.of("/var/lib/had");
  private static final long MIB = 1 << 20;

  private final List<CoreEvent> events = new ArrayList<>();

  private static Optional<String> finding(StateDiskCheck check) {
    check.run(NOW);
    return check.problem(NOW).map(HostProblem::text);
  }

  private static Optional<String> withSpace(long freeMib, long totalMib) {
    return finding(new StateDiskCheck(STATE, _ -> new Space(freeMib * MIB, totalMib * MIB)));
  }

  @Test
  void aDiskIsNearlyFullBelowATenthAndBelow256MiB() {
    assertThat(withSpace(2, 32))
        .contains("the file system of the state directory /var/lib/had is nearly full");
    assertThat(withSpace(200, 100_000)).isPresent();
    assertThat(withSpace(20, 32)).isEmpty();
    assertThat(withSpace(300, 100_000)).isEmpty();
  }

  @Test
  void aFailedWriteIsReportedUntilOneSucceeds(@TempDir Path parent) throws IOException {
    Path directory = parent.resolve("state");
    StateDiskCheck check = new StateDiskCheck(directory);
    assertThat(finding(check))
        .contains(
            "the state directory " + directory + " cannot be written: No such file or directory");

    Files.createDirectory(directory);

    assertThat(finding(check).orElse("")).doesNotContain("cannot be written");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aHangingDiskIsReportedWithoutWaitingForIt() throws InterruptedException {
    Semaphore frozen = new Semaphore(0);
    StateDiskCheck check =
        new StateDiskCheck(
            STATE,
            _ -> {
              frozen.acquireUninterruptibly();
              return new Space(MIB, MIB);
            });
    Thread probe = Thread.ofVirtual().start(() -> check.run(NOW));
    await().until(frozen::hasQueuedThreads);
    MonoTime later = NOW.plus(Duration.ofSeconds(10));

    assertThat(check.problem(NOW.plus(Duration.ofSeconds(9)))).isEmpty();
    assertThat(check.problem(later).orElseThrow().text()).contains(STATE + " does not respond");
    frozen.release();
    probe.join();
    assertThat(check.problem(later)).isEmpty();
  }

  @Test
  void aProblemIsReportedBeforeTheCompletionOfItsCheck() {
    HostMonitor watch = new HostMonitor(new StateDiskCheck(STATE), events::add);
    watch.reportPending(_ -> {
      watch.report(HostProblem.Kind.TEST_VM, Optional.of(new HostProblem("no QEMU", "", "")));
      return List.of();
    });
    watch.tick(NOW);
    watch.tick(NOW);
    assertThat(events)
        .map(event -> ((CoreEvent.AttributeSet) event).attribute())
        .containsExactly(HostProblem.Kind.TEST_VM.attribute(), PendingHostChecks.ATTRIBUTE);
  }

  @Test
  void eachChangeIsReportedOnce() {
    HostMonitor watch = new HostMonitor(new StateDiskCheck(STATE), events::add);
    watch.ledgerWritten(Optional.of(new FileSystemException("log", null, "Read-only file system")));

    watch.tick(NOW);
    watch.tick(NOW);
    watch.ledgerWritten(Optional.empty());
    watch.tick(NOW);

    assertThat(events)
        .map(e -> ((CoreEvent.AttributeSet) e).value().flatMap(HostProblem::read))
        .map(problem -> problem.map(HostProblem::text).orElse("none"))
        .containsExactly(
            "the state directory /var/lib/had cannot be written: Read-only file system", "none");
  }
}

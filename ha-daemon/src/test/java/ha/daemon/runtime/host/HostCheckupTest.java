package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Here;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostCheckupTest {
  @Test
  void daemonMustBeAnEnabledService(@TempDir Path root) throws IOException {
    Supplier<Optional<String>> code =
        () -> HostCheckup.startAtBoot(new BootCheck(root)).map(finding -> finding.code().value());
    Path wants =
        Files.createDirectories(root.resolve("etc/systemd/system/multi-user.target.wants"));
    assertThat(code.get()).contains("daemon-not-a-service");
    Files.writeString(
        Files.createDirectories(root.resolve("proc/self")).resolve("cgroup"),
        "0::/system.slice/had.service\n");
    assertThat(code.get()).contains("not-enabled-at-boot");
    Files.createFile(wants.resolve("had.service"));
    assertThat(code.get()).isEmpty();
  }

  @Test
  void onlyDrbd9GetsAWarning(@TempDir Path root) throws IOException {
    Path file = root.resolve("drbd");
    assertThat(HostCheckup.drbdLimits(file)).isEmpty();
    assertThat(
            HostCheckup.drbdLimits(
                Files.writeString(file, "version: 8.4.11 (api:1/proto:86-101)\n")))
        .isEmpty();
    assertThat(
            HostCheckup.drbdLimits(Files.writeString(file, "version: 9.3.3\n"))
                .orElseThrow()
                .text())
        .contains("cannot be restored");
  }

  @Test
  void hungCheckupIsNotStartedAgainAndFinishedOneIsNotReused() {
    AtomicInteger runs = new AtomicInteger();
    CompletableFuture<ApiReply> result = new CompletableFuture<>();
    SharedCheckup shared =
        new SharedCheckup(() -> {
          runs.incrementAndGet();
          return result.join();
        });
    for (int i = 0; i < 3; i++) {
      assertThat(shared.answer(Duration.ofMillis(20)).succeeded()).isFalse();
    }
    assertThat(runs).hasValueLessThan(2);
    result.complete(ApiReply.ok(new Here(new NodeName("alice"))));
    assertThat(shared.answer(Duration.ofMinutes(1)).succeeded()).isTrue();
    int before = runs.get();
    assertThat(shared.answer(Duration.ofMinutes(1)).succeeded()).isTrue();
    assertThat(runs).hasValue(before + 1);
  }
}

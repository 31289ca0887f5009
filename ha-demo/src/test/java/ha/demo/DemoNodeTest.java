package ha.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.model.NodeName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DemoNodeTest {
  private static final NodeName ALICE = new NodeName("alice");

  /** Opening a FIFO blocks, so this shell waits without a child process. */
  private static final String WAIT = "read -r _ <\"$1/fifo\"";

  private final List<ProcessHandle> services = new ArrayList<>();

  @AfterEach
  void stopServices() {
    services.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void aPowerOffKillsOnlyTheOrphanedServicesOfThisDemo(@TempDir Path root, @TempDir Path other)
      throws IOException, InterruptedException {
    DemoDirectory directory = directory(root);
    ProcessHandle orphan = orphanedService(directory);
    ProcessHandle ofAnotherNode = supervisedService(directory);
    ProcessHandle ofAnotherDemo = orphanedService(directory(other));
    InetSocketAddress bmc = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    try (DemoNode node =
        new DemoNode(ALICE, directory, List.of("false"), DemoNode.PowerListener.NONE, bmc)) {
      node.powerOff();
    }

    assertThat(isRunning(orphan)).isFalse();
    assertThat(List.of(ofAnotherNode, ofAnotherDemo)).allMatch(DemoNodeTest::isRunning);
  }

  private static DemoDirectory directory(Path root) throws IOException, InterruptedException {
    DemoDirectory directory = new DemoDirectory(root);
    Files.createDirectories(directory.shared());
    Files.createDirectories(root.resolve("secrets"));
    Files.writeString(directory.password(ALICE), "test");
    new ProcessBuilder("mkfifo", directory.shared() + "/fifo").start().waitFor();
    return directory;
  }

  private ProcessHandle supervisedService(DemoDirectory directory) throws IOException {
    return started(command(WAIT, directory).start().toHandle());
  }

  /** A service that is still starting, and whose daemon has already exited. */
  private ProcessHandle orphanedService(DemoDirectory directory)
      throws IOException, InterruptedException {
    Process daemon = command("(" + WAIT + ") >/dev/null 2>&1 & echo $!", directory).start();
    long pid = Long.parseLong(daemon.inputReader().readLine());
    daemon.waitFor();
    return started(ProcessHandle.of(pid).orElseThrow());
  }

  private static ProcessBuilder command(String script, DemoDirectory directory) {
    return new ProcessBuilder(
        "sh", "-c", script, WebService.class.getName(), directory.shared().toString());
  }

  private ProcessHandle started(ProcessHandle service) {
    services.add(service);
    await().atMost(Duration.ofSeconds(30)).until(() -> isRunning(service));
    return service;
  }

  /** A zombie has no arguments. */
  private static boolean isRunning(ProcessHandle process) {
    return process.info().arguments().isPresent();
  }
}

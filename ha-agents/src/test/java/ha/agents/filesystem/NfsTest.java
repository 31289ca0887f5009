package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.OcfCodes;
import ha.agents.Operation;
import ha.agents.VmStorageFlag;
import ha.model.snapshot.OcfExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests NFS with a listening port and a fake kernel. */
class NfsTest extends MountContract {
  private static final Duration SHORT = Duration.ofMillis(2500);

  /** A dedicated address, so that no other test can take a released port. */
  private static final InetAddress HERE = InetAddress.ofLiteral("127.77.8.1");

  private final ServerSocket server;
  private int port;

  NfsTest() throws IOException {
    server = new ServerSocket(0, 50, HERE);
    port = server.getLocalPort();
  }

  @Override
  protected Map<String, String> ready() {
    return parameters("");
  }

  private Map<String, String> parameters(String more) {
    Map<String, String> all = new HashMap<>();
    all.put("device", "127.77.8.1:/exports/images");
    all.put("directory", point().toString());
    all.put("type", "nfs");
    all.put("options", "hard,port=" + port + more);
    return all;
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  /**
   * Reserves a port without listening. Closing a listener would not be enough, because a process
   * that another test starts briefly inherits it.
   */
  private Socket silentServer() throws IOException {
    Socket held = new Socket();
    held.setReuseAddress(true);
    held.bind(new InetSocketAddress(HERE, 0));
    port = held.getLocalPort();
    calls.with(parameters(""));
    return held;
  }

  @Test
  void serverThatDoesNotAnswerIsNamed() throws Exception {
    Socket silent = silentServer();
    assertThat(within(Operation.START, SHORT))
        .isInstanceOfSatisfying(
            Failed.class,
            f ->
                assertThat(f.reason())
                    .contains("server 127.77.8.1 did not respond on port " + port));
    assertThat(mountWasAsked()).isFalse();
    silent.close();
  }

  @Test
  void startWaitsForTheServer() throws Exception {
    Socket silent = silentServer();
    AtomicReference<AgentResult> result = new AtomicReference<>(AgentResult.NOT_RUNNING);
    Thread start =
        Thread.ofVirtual()
            .start(() -> {
              try {
                result.set(perform(Operation.START));
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    assertThat(start.join(Duration.ofMillis(200))).isFalse();
    try (var later = new ServerSocket(port, 50, HERE)) {
      assertThat(start.join(Duration.ofSeconds(20))).isTrue();
      assertThat(later.isBound()).isTrue();
    }
    silent.close();
    assertThat(result.get()).isEqualTo(AgentResult.OK);
  }

  @Test
  void missingPackageIsNamed() throws Exception {
    machine.remove("sbin/mount.nfs");
    assertThat(perform(Operation.START))
        .isInstanceOfSatisfying(
            Failed.class,
            f -> {
              assertThat(f.kind()).isEqualTo(Kind.NOT_INSTALLED);
              assertThat(f.reason()).contains("nfs-common");
            });
  }

  @Test
  void deadServerIsAFailureAndNotAHang() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    machine.silent = true;
    assertFailed(Operation.MONITOR, "did not respond within");
    Map<String, String> patient = parameters("");
    patient.put("recovery-time", "1min");
    calls.with(patient);
    assertThat(perform(Operation.MONITOR).reason()).contains("unresponsive for");
    machine.silent = false;
  }

  @Test
  void mountOfADeadServerIsUnmountedByForce() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    machine.silent = true;
    machine.forceHelps = true;
    assertThat(within(Operation.STOP, SHORT)).isEqualTo(AgentResult.OK);
    assertThat(machine.asked)
        .contains("umount --no-canonicalize --internal-only --force -- " + point())
        .noneMatch(c -> c.contains("--lazy"));
  }

  @Test
  void detachedMountIsStoppedOnlyAfterTheKernelReleasesIt() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    machine.silent = true;
    assertThat(within(Operation.STOP, SHORT))
        .isInstanceOfSatisfying(
            Failed.class,
            f ->
                assertThat(f.reason())
                    .contains("detached by force", "may still write to the server"));
    assertFailed(Operation.MONITOR, "the kernel may still write");
    assertThat(within(Operation.STOP, Duration.ofMillis(300))).isInstanceOf(Failed.class);
    machine.reset();
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    machine.silent = true;
    machine.letsGo = true;
    assertThat(within(Operation.STOP, SHORT)).isEqualTo(AgentResult.OK);
  }

  @Test
  void readOnlyMountStopsWithoutTheServer() throws Exception {
    calls.with(parameters(",ro"));
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    machine.silent = true;
    assertThat(within(Operation.STOP, SHORT)).isEqualTo(AgentResult.OK);
  }

  @Test
  void serversAreReadFromDeviceAndOptions() {
    assertThat(Nfs.server("nas:/x", List.of()))
        .hasValueSatisfying(s -> assertThat(s.getPort()).isEqualTo(2049));
    assertThat(Nfs.server("[fd00::1]:/x", List.of("port=20490")))
        .hasValueSatisfying(s -> {
          assertThat(s.getHostString()).isEqualTo("fd00::1");
          assertThat(s.getPort()).isEqualTo(20_490);
        });
    assertThat(Nfs.server("nas:/x", List.of("vers=3"))).isEmpty();
    assertThat(Nfs.server("nas:/x", List.of("proto=udp"))).isEmpty();
    assertThat(Nfs.server("a,b:/x", List.of())).isEmpty();
  }

  @Test
  void aSlowServerDoesNotFailTheFileSystemOfAVm() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    calls.withEnvironment(VmStorageFlag.addedTo(new TreeMap<>()));
    machine.silent = true;
    assertThat(OcfCodes.exitCode(perform(Operation.MONITOR))).isEqualTo(OcfExitCode.DEGRADED);
    Map<String, String> limited = parameters("");
    limited.put("recovery-time", "0s");
    calls.with(limited);
    assertFailed(Operation.MONITOR, "did not respond within");
    machine.silent = false;
  }
}

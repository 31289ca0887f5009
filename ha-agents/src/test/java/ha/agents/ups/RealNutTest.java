package ha.agents.ups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent against Debian's upsd and dummy-ups on the loopback interface. */
@NeedsPackages
class RealNutTest {
  @TempDir Path directory;
  private final List<Process> processes = new ArrayList<>();
  private final Calls calls = new Calls("ups", "ups:0");

  @AfterEach
  void stopNut() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void followsAnOutageAndTheLossOfNut() throws Exception {
    Needs.file("/lib/nut/upsd", "nut-server");
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      port = free.getLocalPort();
    }
    write("ups.conf", "pollinterval = 1\n[rack]\ndriver = dummy-ups\nport = rack.seq\n");
    write("upsd.conf", "LISTEN 127.0.0.1 " + port + "\nMAXCONN 32\n");
    write("upsd.users", "");
    report("OL", 100);
    Process driver = launch("dummy-ups", "-a", "rack");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Files.exists(directory.resolve("dummy-ups-rack")));
    Process server = launch("upsd");

    UpsAgent agent = new UpsAgent(Calls.agents(directory).settings());
    calls.with(Map.of("ups", "rack@127.0.0.1:" + port, "stop-after", "0s"));
    assertThat(agent.perform(calls.of(Operation.START))).isEqualTo(AgentResult.OK);
    expect(agent, "{ups-action=run, ups-charge=100, ups-power=mains}");
    assertThat(new NutClient("other", "127.0.0.1", port).read(Duration.ofMinutes(1)).error())
        .contains("UNKNOWN-UPS");

    report("OB DISCHRG", 40);
    expect(agent, "{ups-action=stop, ups-charge=40, ups-power=battery, ups-runtime=600}");
    report("OL CHRG", 90);
    expect(agent, "{ups-action=run, ups-charge=90, ups-power=mains}");

    driver.destroyForcibly().waitFor();
    expect(agent, "{ups-action=run, ups-power=unknown}", "DRIVER-NOT-CONNECTED");
    server.destroyForcibly().waitFor();
    expect(agent, "{ups-action=run, ups-power=unknown}", "Connection refused");
  }

  private void expect(UpsAgent agent, String... texts) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> {
          AgentResult result = agent.perform(calls.of(Operation.MONITOR));
          assertThat(result).isInstanceOf(AgentResult.Ok.class);
          assertThat(new TreeMap<>(calls.attributes) + result.reason())
              .as(Files.readString(directory.resolve("upsd.log")))
              .contains(texts);
        });
  }

  private void report(String status, int charge) throws IOException {
    write(
        "rack.seq",
        "battery.charge: %d\nbattery.runtime: 600\nups.status: %s\n".formatted(charge, status));
  }

  private void write(String name, String text) throws IOException {
    Path temporary = Files.writeString(directory.resolve("new"), text);
    Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private Process launch(String program, String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("/lib/nut/" + program, "-F", "-u", System.getProperty("user.name"));
    builder.command().addAll(List.of(arguments));
    for (String variable : List.of("NUT_CONFPATH", "NUT_STATEPATH", "NUT_ALTPIDPATH")) {
      builder.environment().put(variable, directory.toString());
    }
    builder.redirectErrorStream(true).redirectOutput(directory.resolve(program + ".log").toFile());
    processes.add(builder.start());
    return processes.getLast();
  }
}

package ha.fencing.agent;

import static ha.fencing.TestTime.await;
import static ha.fencing.TestTime.generous;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.Programs;
import ha.fencing.TestTime;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactories;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.ipmi.Rig;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.model.DeviceId;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.SourcePosition;
import ha.posix.ProgramFiles;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests real fence agents, and scripts that simulate faulty agents. */
class AgentDeviceTest {
  private static final String METADATA =
      """
      if [ "$action" = metadata ]; then cat <<'XML'
      <resource-agent name="fence_test" shortdesc="a test"><parameters>
      <parameter name="plug" required="0"><content type="string"/></parameter>
      <parameter name="password" required="0"><content type="string"/></parameter>
      <parameter name="power_wait" required="0"><content type="second" default="0"/></parameter>
      </parameters><actions><action name="on" automatic="0"/><action name="off"/>
      <action name="status"/><action name="list"/><action name="monitor"/></actions></resource-agent>
      XML
      exit 0; fi
      """;

  private final Path directory;

  AgentDeviceTest(@TempDir Path directory) {
    this.directory = directory;
  }

  /** A device whose agent is a script; {@code $action}, {@code $plug} and so on are set. */
  private FenceDevice scripted(String script, Map<String, String> parameters) throws IOException {
    return scripted(METADATA, script, parameters);
  }

  private FenceDevice scripted(String metadata, String script, Map<String, String> parameters)
      throws IOException {
    ProgramFiles.write(
        directory.resolve("fence_test"),
        "rwxr-xr-x",
        "#!/bin/sh\nhere="
            + directory
            + "\n"
            + "while IFS= read -r line; do eval \"${line%%=*}='${line#*=}'\"; done\n"
            + metadata
            + script);
    return built(build("fence_test", parameters));
  }

  private DeviceBuild build(String agent, Map<String, String> parameters) {
    List<Path> directories = List.of(directory, Path.of("/usr/sbin"));
    return new DeviceFactories(List.of(new AgentDeviceFactory(new AgentPrograms(directories))))
        .build(definition(agent, parameters), directory);
  }

  private static FenceDeviceDefinition definition(String agent, Map<String, String> parameters) {
    return new FenceDeviceDefinition(
        new DeviceId("bob-pdu"),
        agent,
        new TreeMap<>(parameters),
        new SourcePosition("ha.yaml", 12, 3));
  }

  private static FenceDevice built(DeviceBuild build) {
    return switch (build) {
      case DeviceBuild.Built(FenceDevice device, List<String> warnings) -> device;
      case DeviceBuild.Rejected(List<String> problems) ->
          throw new AssertionError(String.join("\n", problems));
    };
  }

  private static List<String> problems(DeviceBuild build) {
    return switch (build) {
      case DeviceBuild.Built(FenceDevice device, List<String> warnings) -> List.of();
      case DeviceBuild.Rejected(List<String> problems) -> problems;
    };
  }

  @Test
  @NeedsPackages
  void fenceIpmilanEndToEnd() {
    Programs.need("fence_ipmilan", "fence-agents");
    Programs.need("ipmitool", "ipmitool");
    try (Rig rig = new Rig(directory)) {
      FenceDevice device =
          built(
              DeviceFactories.load()
                  .build(
                      definition(
                          "fence_ipmilan",
                          Map.of(
                              "ip", "127.0.0.1",
                              "ipport", "" + rig.bmc.port(),
                              "username", "admin",
                              "password-file", rig.passwordFile.toString(),
                              "lanplus", "1",
                              "cipher", "17",
                              "power-wait", "0")),
                      directory));
      assertThat(device.monitor(Rig.TARGET, generous()).success()).isTrue();
      assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
      assertThat(rig.power.isOn()).isFalse();
      assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ALREADY_OFF);
      assertThat(device.on(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
      rig.faults(BmcFaults.of(f -> f.wrongPassword = true));
      FenceResult refused = device.off(Rig.TARGET, generous());
      assertThat(refused.cause()).isEqualTo(Cause.UNREACHABLE);
      assertThat(refused.toString()).doesNotContain(Rig.PASSWORD);
    }
  }

  @Test
  @NeedsPackages
  void fenceDummyEndToEnd() throws IOException {
    Programs.need("fence_dummy", "fence-agents");
    Path status = Files.writeString(directory.resolve("status"), "on");
    FenceDevice device = built(build("fence_dummy", Map.of("status-file", status.toString())));
    assertThat(device.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.ON);
    assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(Files.readString(status)).contains("off");
  }

  @Test
  @NeedsPackages
  void metadataOfInstalledAgentsIsRead() {
    Programs.need("fence_ipmilan", "fence-agents");
    AgentPrograms programs = new AgentPrograms(AgentPrograms.DIRECTORIES);
    for (String name : List.of("fence_ipmilan", "fence_apc", "fence_virsh", "fence_scsi")) {
      assertThat(programs.metadata(name)).as(name).isPresent();
      FenceAgentMetadata metadata = programs.metadata(name).orElseThrow();
      assertThat(metadata.actions()).contains("off", "on", "status", "metadata");
      assertThat(metadata.parameters()).contains("action");
    }
    FenceAgentMetadata ipmilan = programs.metadata("fence_ipmilan").orElseThrow();
    assertThat(ipmilan.deprecated()).contains("ipaddr");
  }

  @Test
  void successWithoutEffectIsStillOn() throws IOException {
    FenceDevice device =
        scripted("[ $action = status ] && echo >> $here/readings; exit 0\n", Map.of());
    Deadline deadline = TestTime.expiringWhen(() -> size("readings") > 2);
    assertThat(device.off(Rig.TARGET, deadline).cause()).isEqualTo(Cause.STILL_ON);
  }

  private long size(String file) {
    return directory.resolve(file).toFile().length();
  }

  @Test
  void failureWithEffectIsOff() throws IOException {
    FenceDevice device =
        scripted(
            "[ $action = status ] && [ -e $here/off ] && exit 2; [ $action = status ] && exit 0;"
                + " touch $here/off; exit 1\n",
            Map.of());
    assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
  }

  @Test
  void statusThatFailsIsNeverOff() throws IOException {
    FenceDevice device =
        scripted("[ $action = status ] && { echo broken >&2; exit 1; }; exit 0\n", Map.of());
    FenceResult result = device.off(Rig.TARGET, generous());
    assertThat(result.off()).isFalse();
    assertThat(result.power()).isEqualTo(PowerState.UNKNOWN);
    assertThat(result.detail()).contains("broken");
  }

  /** The node may be back by the time at which the agent reaches its device again. */
  @Test
  void nodeWhoseStateCannotBeReadIsNotSwitchedOff() throws IOException {
    FenceDevice device =
        scripted("[ $action = off ] && touch $here/shot; [ $action = off ]\n", Map.of());
    assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.UNREACHABLE);
    assertThat(directory.resolve("shot")).doesNotExist();
  }

  @Test
  void agentWithoutStatusSendsNoPowerOffAfterACancellation() throws IOException {
    FenceDevice device =
        scripted(
            METADATA.replace("<action name=\"status\"/>", ""),
            "touch $here/shot\n",
            Map.of("trust-agent", "yes"));
    assertThat(device.off(Rig.TARGET, generous(), () -> false).cause()).isEqualTo(Cause.CANCELLED);
    assertThat(directory.resolve("shot")).doesNotExist();
    assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
  }

  /** Otherwise, a network outage of a few minutes would exhaust the node's power-off limit. */
  @Test
  void unreachableDeviceDoesNotCountAsAPowerOff() throws IOException {
    FenceDevice device = scripted("echo 'Unable to connect/login' >&2; exit 1\n", Map.of());
    FenceResult result = device.off(Rig.TARGET, generous());
    assertThat(result.cause()).isEqualTo(Cause.UNREACHABLE);
    assertThat(result.cause().mayHaveActed()).isFalse();
    assertThat(result.detail()).contains("Unable to connect");
  }

  @Test
  void hangingAgentIsKilledWithItsChildren() throws IOException {
    FenceDevice device =
        scripted(
            "[ $action = status ] && exit 0;"
                + " sleep 300 & echo $! > $here/child; echo $$ > $here/parent; wait\n",
            Map.of());
    AtomicBoolean sending = new AtomicBoolean();
    Deadline deadline =
        TestTime.expiringWhen(() -> {
          if (sending.get()) {
            await().until(() -> size("parent") > 0);
          }
          return sending.get();
        });
    Deadline hung = Deadline.after(Duration.ofSeconds(30));
    FenceResult result = device.off(Rig.TARGET, deadline, () -> !sending.getAndSet(true));
    assertThat(hung.passed()).isFalse();
    assertThat(result.off()).isFalse();
    for (String who : List.of("child", "parent")) {
      long pid = Long.parseLong(Files.readString(directory.resolve(who)).strip());
      await().until(() -> !running(pid));
    }
  }

  private static boolean running(long pid) throws IOException {
    Path stat = Path.of("/proc/" + pid + "/stat");
    return Files.exists(stat) && !Files.readString(stat).contains(") Z ");
  }

  @Test
  void strayChildrenOfAnEndedAgentAreKilled() throws IOException {
    FenceDevice device = scripted("sleep 300 & echo $! > $here/child; exit 2\n", Map.of());
    assertThat(device.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.OFF);
    long pid = Long.parseLong(Files.readString(directory.resolve("child")).strip());
    await().until(() -> !running(pid));
  }

  @Test
  void endlessOutputIsCutOff() throws IOException {
    FenceDevice device = scripted("head -c 50000000 /dev/zero | tr '\\0' x; exit 2\n", Map.of());
    assertThat(device.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.OFF);
  }

  @Test
  void secretsAreSeenNowhereButOnStandardInput() throws IOException {
    Rig.secret(directory, "password", Rig.PASSWORD);
    FenceDevice device =
        scripted(
            "[ \"$password\" = "
                + Rig.PASSWORD
                + " ] && touch $here/got\n"
                + "tr '\\0' '\\n' < /proc/$$/environ > $here/seen; tr '\\0' ' ' < /proc/$$/cmdline"
                + " >> $here/seen\n"
                + "echo \"login with $password refused\" >&2; exit 1\n",
            Map.of("password-file", "password"));
    FenceResult result = device.status(Rig.TARGET, generous());
    assertThat(directory.resolve("got")).exists();
    assertThat(result.detail()).contains("refused").doesNotContain(Rig.PASSWORD);
    assertThat(Files.readString(directory.resolve("seen")))
        .contains("fence_test")
        .doesNotContain(Rig.PASSWORD);
    assertThat(device.toString()).doesNotContain(Rig.PASSWORD);
  }

  @Test
  void plugComesFromTheHostMap() throws IOException {
    FenceDevice device =
        scripted("[ \"$plug\" = 4 ] && exit 2; exit 0\n", Map.of("host-map", "alice:3;bob:4"));
    assertThat(device.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.OFF);
    FenceDevice other = scripted("exit 2\n", Map.of("host-map", "alice:3"));
    assertThat(other.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.BAD_CONFIGURATION);
  }

  /** Pacemaker does the same, and most devices identify nodes by name. */
  @Test
  void plugDefaultsToTheNodeName() throws IOException {
    String told = "echo \"$plug/$port/$nodename\" > $here/told; exit 2\n";
    assertThat(toldBy(scripted(told, Map.of()))).isEqualTo("bob//bob");
    assertThat(toldBy(scripted(told, Map.of("plug", "7")))).isEqualTo("7//bob");
    assertThat(toldBy(scripted(METADATA.replace("\"plug\"", "\"port\""), told, Map.of())))
        .isEqualTo("/bob/bob");
    assertThat(toldBy(scripted(METADATA.replace("\"plug\"", "\"ip\""), told, Map.of())))
        .isEqualTo("//bob");
  }

  private String toldBy(FenceDevice device) throws IOException {
    assertThat(device.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.OFF);
    return Files.readString(directory.resolve("told")).strip();
  }

  @Test
  @NeedsPackages
  void missingAsOffDoesNotConfirmAnUnknownNode() throws IOException {
    String knowing = METADATA.replace("power_wait", "missing_as_off");
    FenceDevice device =
        scripted(
            knowing,
            "[ \"$missing_as_off\" = 1 ] && exit 2; exit 1\n",
            Map.of("missing-as-off", "1"));
    assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.UNREACHABLE);
    Programs.need("fence_zvmip", "fence-agents");
    assertThat(problems(build("fence_zvmip", Map.of("ip", "x"))).toString()).contains("host-map");
    assertThat(problems(build("fence_mpath", Map.of("unfence", "true"))).toString())
        .contains("host-map");
    assertThat(problems(build("fence_mpath", Map.of("unfence", "true", "key", "1")))).isEmpty();
  }

  /** Their success would allow a takeover from a node that may still run. */
  @ParameterizedTest
  @CsvSource({
    "fence_sbd, agent 'disk'",
    "fence_watchdog, agent 'watchdog'",
    "fence_ack_manual, hactl fence confirm",
    "fence_crosslink, hactl fence confirm",
    "fence_heuristics_ping, a witness",
    "fence_legacy, agent 'ipmi'",
    "fence_rcd_serial, hactl fence confirm"
  })
  void agentsThatCannotProveAPowerOffAreRefusedWithAdvice(String agent, String way) {
    assertThat(problems(build(agent, Map.of("trust-agent", "yes"))).toString()).contains(way);
  }

  @Test
  void agentThatCannotSwitchOffIsRefused() throws IOException {
    assertThat(scripted("exit 0\n", Map.of()).id().value()).isEqualTo("bob-pdu");
    Path file = directory.resolve("fence_test");
    Files.writeString(file, Files.readString(file).replace("<action name=\"off\"/>", ""));
    assertThat(problems(build("fence_test", Map.of())).toString())
        .contains("cannot power a node off");
  }

  /** A node that writes a kernel crash dump reboots automatically afterwards. */
  @Test
  void agentThatCannotSwitchOnIsNotAskedTo() throws IOException {
    FenceDevice device =
        scripted(METADATA.replace("name=\"on\"", "name=\"reboot\""), "exit 1\n", Map.of());
    assertThat(device.on(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
  }

  /** Otherwise, a node that was never unfenced reads as off, and a fenced one regains access. */
  @Test
  void fabricAgentRequiresUnfencing() throws IOException {
    String cuts = METADATA.replace("automatic=\"0\"", "automatic=\"1\"");
    assertThat(scripted(cuts, "exit 0\n", Map.of("unfence", "true")).unfences()).isTrue();
    assertThat(problems(build("fence_test", Map.of())).toString()).contains("unfence: true");
  }

  @Test
  void wrongDefinitionsAreExplained() throws IOException {
    assertThat(scripted("exit 0\n", Map.of()).timeout()).isEqualTo(Duration.ofSeconds(60));
    List<String> problems =
        problems(
            build(
                "fence_test",
                Map.of(
                    "power-wiat", "1",
                    "password", "plain",
                    "timeout", "20",
                    "action", "off",
                    "plug", "a\naction=on")));
    assertThat(problems)
        .hasSize(5)
        .allMatch(p -> p.startsWith("ha.yaml:12:3: fence device 'bob-pdu': "));
    assertThat(String.join("\n", problems))
        .contains("did you mean 'power_wait'?", "password-file", "and a unit", "line break");
    assertThat(problems(build("fence_nothing", Map.of())).toString()).contains("fence-agents");
    assertThat(problems(build("ipmy", Map.of())).toString()).contains("no agent 'ipmy'");
  }

  @Test
  void programsThatOthersMayChangeAreRefused() throws IOException {
    assertThat(scripted("exit 0\n", Map.of()).id().value()).isEqualTo("bob-pdu");
    Files.setPosixFilePermissions(
        directory.resolve("fence_test"), PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(problems(build("fence_test", Map.of()))).isNotEmpty();
    Path link = directory.resolve("fence_test");
    Files.delete(link);
    Files.createSymbolicLink(link, Path.of("/bin/true"));
    assertThat(problems(build("fence_test", Map.of()))).isNotEmpty();
    Files.delete(link);
  }

  @Test
  void hostileMetadataIsHarmless() {
    assertThat(FenceAgentMetadata.read("")).isEmpty();
    assertThat(FenceAgentMetadata.read("<resource-agent name='x'>")).isEmpty();
    assertThat(
            FenceAgentMetadata.read(
                "<!DOCTYPE x [<!ENTITY e SYSTEM 'file:///etc/passwd'>]>"
                    + "<resource-agent name='x' shortdesc='&e;'/>"))
        .isEmpty();
  }
}

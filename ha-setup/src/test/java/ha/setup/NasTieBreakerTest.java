package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandOutcome;
import ha.agents.filesystem.NfsMount;
import ha.fencing.disk.DiskDeviceFactory;
import ha.fencing.disk.FenceDisk;
import ha.model.DeviceId;
import ha.model.NfsShare;
import ha.model.NodeName;
import ha.model.definition.AutomaticWatchdogs;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.TieBreakerLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NasTieBreakerTest implements ClusterYaml {
  private static final NfsShare SHARE = new NfsShare("127.0.0.9", "/volume1/my cluster");
  private static final String PAIR =
"""
cluster: {name: test}
nodes:
  alice: {links: [127.0.0.1], fence: [pdu]}
  bob: {links: [127.0.0.2], fence: [pdu]}
fence-devices:
  pdu: {agent: fence_dummy}
""";

  @TempDir Path root;
  private String yaml = PAIR;
  private int writes;

  @Test
  void setsUpAShareOnce() throws Exception {
    NasTieBreaker nas = serving("vers=3");
    nas.addTo(this, Instant.EPOCH);
    String first = yaml;
    nas.addTo(this, Instant.EPOCH);
    assertThat(yaml).isEqualTo(first).contains("[[pdu], [nas]]");
    Definitions definitions = NodeAdmission.read(yaml);
    assertThat(AutomaticWatchdogs.timeout(definitions, new NodeName("bob"))).isPresent();
    assertThat(DiskDeviceFactory.allowsNfs4(device())).isFalse();
    assertThat(FenceDisk.isPrepared(file())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anotherShareReplacesTheDeviceInOneChange(boolean hasPowerLevel) throws Exception {
    NasTieBreaker old = serving("vers=3");
    old.addTo(this, Instant.EPOCH);
    yaml = hasPowerLevel ? yaml : yaml.replace("[pdu], ", "").replaceAll("  pdu: .*\n", "");
    var levels = NodeAdmission.read(yaml).fencingTopology();
    NfsShare next = new NfsShare("127.0.0.8", "/new share");
    writes = 0;

    var created = new NasTieBreaker(next, old.mount()).addTo(this, Instant.EPOCH);

    assertThat(created.orElseThrow().replaced()).contains(SHARE);
    assertThat(writes).isEqualTo(1);
    assertThat(device().nfsShare()).contains(next);
    assertThat(NodeAdmission.read(yaml).fencingTopology()).isEqualTo(levels);
    assertThat(FenceDisk.isPrepared(file())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "empty", "of other servers"})
  void anUnusableFileAtTheOldAddressIsReplaced(String fault) throws Exception {
    NasTieBreaker nas = serving("vers=3");
    nas.addTo(this, Instant.EPOCH);
    Path old = file();
    switch (fault) {
      case "missing" -> Files.delete(old);
      case "empty" -> Files.write(old, new byte[0]);
      default ->
          FenceDisk.create(
              old, "test", List.of(new NodeName("alice")), Duration.ofSeconds(5), Instant.EPOCH);
    }

    nas.addTo(this, Instant.EPOCH);

    assertThat(file()).isNotEqualTo(old);
    assertThat(nas.addTo(this, Instant.EPOCH)).isEmpty();
  }

  @Test
  void aNewShareThatCannotBeMountedChangesNothing() throws Exception {
    serving("127.0.0.9").addTo(this, Instant.EPOCH);
    String before = yaml;
    var failing = new NfsMount(root, (_, _) -> new CommandOutcome.Exited(32, "", Duration.ZERO));
    var next = new NasTieBreaker(new NfsShare("127.0.0.8", "/new"), failing);

    assertThatThrownBy(() -> next.addTo(this, Instant.EPOCH)).hasMessageContaining("cannot mount");
    assertThat(yaml).isEqualTo(before);
  }

  private Path file() throws SetupFailure {
    return root.resolve(DiskDeviceFactory.path(device()).orElseThrow().toString().substring(1));
  }

  @Test
  void aShareWithOnlyVersion4IsRefused() throws Exception {
    NasTieBreaker nas = serving("vers=4");
    assertThatThrownBy(() -> nas.addTo(this, Instant.EPOCH))
        .hasMessageContaining("with NFS version 3: mount.nfs: Protocol not supported");
    assertThat(yaml).isEqualTo(PAIR);
  }

  @Test
  void aMountWithVersion4FromAnEarlierSetupIsNotReused() throws Exception {
    NasTieBreaker nas = serving("vers=4");
    nas.mount().ensure(SHARE, true);
    Files.writeString(
        root.resolve("proc/self/mounts"), "nas:/ " + SHARE.mountPoint() + " nfs4 rw 0 0\n");
    assertThatThrownBy(() -> nas.addTo(this, Instant.EPOCH))
        .hasMessageContaining("with NFS version 3");
  }

  @Test
  void onlyASingleLinkCausesAWarning() throws Exception {
    assertThat(TieBreakerLinks.check(NodeAdmission.read(PAIR))).isPresent();
    String direct = PAIR.replaceAll("127.0.0.(\\d)", "$0, 127.0.1.$1");
    assertThat(TieBreakerLinks.check(NodeAdmission.read(direct))).isEmpty();
  }

  private FenceDeviceDefinition device() throws SetupFailure {
    return Objects.requireNonNull(NodeAdmission.read(yaml).fenceDevices().get(new DeviceId("nas")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/mnt/nas", "nas:volume", "-o:/x", "nas:/a\"b"})
  void refusesOtherText(String text) {
    assertThatThrownBy(() -> NasTieBreaker.on(text)).hasMessageContaining("is not an NFS share");
  }

  private NasTieBreaker serving(String version) throws IOException {
    Files.createFile(Files.createDirectories(root.resolve("proc/self")).resolve("mounts"));
    Files.createFile(Files.createDirectories(root.resolve("sbin")).resolve("mount.nfs"));
    return new NasTieBreaker(
        SHARE,
        new NfsMount(
            root,
            (command, _) ->
                command.arguments().toString().contains(version)
                    ? new CommandOutcome.Exited(0, "", Duration.ZERO)
                    : new CommandOutcome.Exited(
                        32, "mount.nfs: Protocol not supported\n", Duration.ZERO)));
  }

  @Override
  public String read() {
    return yaml;
  }

  @Override
  public void write(YamlChange change, String why) {
    assertThat(change.before()).isEqualTo(yaml);
    yaml = change.after();
    writes++;
  }

  @Override
  public List<PreflightIssue> against(String node) {
    return List.of();
  }

  @Override
  public boolean inForce() {
    return true;
  }
}

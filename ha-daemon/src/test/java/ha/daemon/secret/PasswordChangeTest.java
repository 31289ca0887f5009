package ha.daemon.secret;

import static ha.daemon.secret.Wires.ALICE;
import static ha.daemon.secret.Wires.ALL;
import static ha.daemon.secret.Wires.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.FencePasswordChange;
import ha.api.FencePasswordChanged;
import ha.api.FencePasswordChanged.OnNode;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.fencing.device.Deadline;
import ha.fencing.device.DeviceBuild;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Target;
import ha.fencing.ipmi.IpmiDeviceFactory;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.ipmi.sim.SimulatedBmc;
import ha.jobs.NodeServices;
import ha.membership.links.KeyFile;
import ha.membership.links.KeyStore;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.json.Json;
import ha.model.system.PrivateFiles;
import ha.model.yaml.YamlReader;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The password of one BMC is changed on three nodes, with a failure at each step. */
class PasswordChangeTest {
  private static final DeviceId DEVICE = new DeviceId("bob-bmc");
  private static final String FORMER = "former-4711";
  private static final String NEXT = "next-0815-twenty-byt";

  /** Each node checks, proposes, tries and adopts the password. One node also changes the BMC. */
  private static final int STEPS = 4 * ALL.size() + 1;

  @TempDir private Path root;
  private final Wires wires = new Wires();
  private final BmcUser user = BmcUser.administrator("ha", FORMER);
  private final SimulatedBmc bmc = SimulatedBmc.of(new MemoryPower(true), user).start();
  private Definitions definitions = definitions("bob-bmc");

  /** Returns a configuration in which these devices share one password file. */
  private Definitions definitions(String... devices) {
    StringBuilder yaml =
        new StringBuilder(
            """
            cluster: {name: test}
            nodes:
              alice: {links: [127.0.0.1]}
              bob: {links: [127.0.0.2], fence: [%s]}
              carol: {links: [127.0.0.3]}
            fence-devices:
            """
                .formatted(String.join(", ", devices)));
    for (String device : devices) {
      yaml.append(
          "  %s: {agent: ipmi, address: 127.0.0.1, port: %d, user: ha, password-file: bmc}\n"
              .formatted(device, bmc.port()));
    }
    return new YamlReader().lenient().read("test", yaml.toString()).definitions().orElseThrow();
  }

  /** One node's files, and the devices as its daemon builds them. */
  private final class Node implements FenceDevices {
    private final NodeName name;

    Node(NodeName name) {
      this.name = name;
    }

    @Override
    public Optional<Definitions> definitions() {
      return Optional.of(definitions);
    }

    @Override
    public Path directory() {
      return root.resolve(name.value());
    }

    @Override
    public DeviceBuild build(FenceDeviceDefinition definition) {
      return new IpmiDeviceFactory().build(definition, directory());
    }

    FenceResult check() {
      FenceDeviceDefinition definition =
          Optional.ofNullable(definitions.fenceDevices().get(DEVICE)).orElseThrow();
      DeviceBuild.Built built = (DeviceBuild.Built) build(definition);
      FenceDevice device =
          PasswordFallbackDevice.around(built.device(), definition, directory(), this::build);
      return device.monitor(
          new Target(BOB, Incarnation.UNKNOWN), Deadline.after(Duration.ofSeconds(20)));
    }
  }

  @BeforeEach
  void begin() throws Exception {
    user.change(FORMER.getBytes(StandardCharsets.UTF_8));
    wires.mend();
    for (NodeName name : ALL) {
      Node node = new Node(name);
      Files.createDirectories(node.directory());
      Files.deleteIfExists(node.directory().resolve("bmc.next"));
      PrivateFiles.replace(node.directory().resolve("bmc"), FORMER + "\n");
      Path key = node.directory().resolve("key");
      Files.deleteIfExists(key);
      KeyFile.create(key);
      KeyStore store = new KeyStore(key, Optional.empty());
      LocalClusterKeys keys = new LocalClusterKeys(store, store.read(), ring -> {});
      wires.calls.put(name, new SecretCalls(name, keys, node, Wires.NO_MAIL, wires::carry));
    }
  }

  @AfterEach
  void stop() {
    bmc.close();
  }

  private ApiReply change(String password, boolean atDevice) {
    String body = Json.text(new FencePasswordChange(DEVICE, password, atDevice, List.of()));
    return Routes.answerLocally(
        new ApiCall("POST", Endpoints.FENCE_PASSWORD.path(), "", body, "root@alice"),
        NodeServices.of(Objects.requireNonNull(wires.calls.get(ALICE))));
  }

  private static FencePasswordChanged done(ApiReply reply) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return Json.read(reply.body(), FencePasswordChanged.class);
  }

  private void allHaveOnly(String password) throws IOException {
    for (NodeName name : ALL) {
      Path file = root.resolve(name.value()).resolve("bmc");
      assertThat(Files.readString(file).strip()).isEqualTo(password);
      assertThat(file.resolveSibling("bmc.next")).doesNotExist();
      assertThat(Files.getPosixFilePermissions(file)).hasSize(2);
    }
  }

  @Test
  void withoutQuorumOnlyThisNodeStoresTheNewPassword() {
    wires.quorum = false;
    user.change(NEXT.getBytes(StandardCharsets.UTF_8));

    FencePasswordChanged changed = done(change(NEXT, false));

    assertThat(changed.nodes())
        .singleElement()
        .matches(on -> on.node().equals(ALICE) && on.works());
    assertThat(changed.skipped()).containsExactly(BOB, Wires.CAROL);
    assertThat(root.resolve("alice/bmc")).hasContent(NEXT);
    assertThat(root.resolve("bob/bmc")).hasContent(FORMER);
  }

  @Test
  void withoutQuorumADeviceChangeAndAWrongPasswordAreRefused() throws IOException {
    wires.quorum = false;

    assertThat(change(NEXT, true).body()).contains("would lock the other nodes out");
    assertThat(change("mistyped", false).succeeded()).isFalse();
    allHaveOnly(FORMER);
  }

  @Test
  void witnessDoesNotReceiveThePassword() {
    wires.witnesses = List.of(Wires.CAROL);
    done(change("for-nodes-only", true));
    assertThat(root.resolve("bob/bmc")).hasContent("for-nodes-only");
    assertThat(root.resolve("carol/bmc")).hasContent(FORMER);
    assertThat(root.resolve("carol/bmc.next")).doesNotExist();
  }

  @Test
  void allNodesStoreAPasswordThatTheDeviceAccepts() throws IOException {
    user.change(NEXT.getBytes(StandardCharsets.UTF_8));
    assertThat(done(change(NEXT, false)).nodes()).hasSize(3).allMatch(OnNode::works);
    allHaveOnly(NEXT);
  }

  @Test
  void discardsAPasswordThatTheDeviceRejects() throws IOException {
    ApiReply refused = change(NEXT, false);
    assertThat(refused.body())
        .contains("no node can log in to bob-bmc", "wrong password for this BMC user")
        .doesNotContain(NEXT);
    allHaveOnly(FORMER);
  }

  @Test
  void changesThePasswordOnTheDeviceAndAllNodes() throws IOException {
    assertThat(done(change(NEXT, true)).nodes()).hasSize(3).allMatch(OnNode::works);
    allHaveOnly(NEXT);
  }

  @Test
  void invalidPasswordIsRefused() throws IOException {
    assertThat(change("ends with a space ", true).body()).contains("trailing white space");
    assertThat(change("two\nlines", true).body()).contains("a single line");
    allHaveOnly(FORMER);
    assertThat(change("longer than twenty bytes", true).body()).contains("at most 20 bytes");
    allHaveOnly(FORMER);
  }

  @Test
  void changeOnOneDeviceIsRefusedIfItsPasswordFileIsShared() throws IOException {
    definitions = definitions("bob-bmc", "bob-pdu");
    assertThat(change(NEXT, true).body()).contains("share one password file");
    allHaveOnly(FORMER);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Slow
  void interruptedChangeKeepsTheLoginWorkingAndCanBeRepeated(boolean onlyAnswerLost)
      throws Exception {
    for (int step = 0; step < STEPS; step++) {
      begin();
      wires.breakAfter(step, onlyAnswerLost);
      change(NEXT, true);
      wires.mend();
      assertThat(new Node(ALL.get(step % ALL.size())).check().success())
          .as("after step " + step)
          .isTrue();
      ApiReply again = change("third", true);
      assertThat(again.status()).as("after step " + step + ": " + again.body()).isEqualTo(200);
      allHaveOnly("third");
    }
  }
}

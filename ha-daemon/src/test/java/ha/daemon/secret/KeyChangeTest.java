package ha.daemon.secret;

import static ha.daemon.secret.Wires.ALICE;
import static ha.daemon.secret.Wires.ALL;
import static ha.daemon.secret.Wires.BOB;
import static ha.daemon.secret.Wires.CAROL;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.KeyRenewal;
import ha.api.KeyRenewed;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.fencing.device.DeviceBuild;
import ha.jobs.NodeServices;
import ha.membership.links.KeyFile;
import ha.membership.links.KeyRing;
import ha.membership.links.KeyStore;
import ha.membership.links.LinksException;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.json.Json;
import ha.model.snapshot.Standing;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes rotate their key, with a failure at each step. */
class KeyChangeTest {
  /** Each node has four steps: check, accept the new key, encrypt with it, and drop the old one. */
  private static final int STEPS = 4 * ALL.size();

  static final FenceDevices NO_DEVICES =
      new FenceDevices() {
        @Override
        public Optional<Definitions> definitions() {
          return Optional.empty();
        }

        @Override
        public DeviceBuild build(FenceDeviceDefinition definition) {
          throw new AssertionError("nobody asks for a device");
        }

        @Override
        public Path directory() {
          return Path.of("/");
        }
      };

  @TempDir private Path root;
  private final Wires wires = new Wires();
  private final Map<NodeName, Node> nodes = new TreeMap<>();
  private String old = "";

  /** One daemon, which loads its keys from its disk. */
  private final class Node {
    private final KeyStore store;
    private KeyRing ring;

    Node(NodeName name) throws LinksException {
      store = new KeyStore(key(name), Optional.empty());
      ring = store.read();
      LocalClusterKeys keys = new LocalClusterKeys(store, ring, r -> ring = r);
      wires.calls.put(name, new SecretCalls(name, keys, NO_DEVICES, Wires.NO_MAIL, wires::carry));
    }

    String seals() {
      return ring.names().getFirst();
    }
  }

  private Path key(NodeName node) {
    return root.resolve(node + ".key");
  }

  @BeforeEach
  void begin() throws IOException, LinksException {
    Path first = root.resolve("first");
    Files.deleteIfExists(first);
    KeyFile.create(first);
    for (NodeName name : ALL) {
      Files.deleteIfExists(root.resolve(name + ".key.accepted"));
      Files.copy(
          first,
          key(name),
          StandardCopyOption.COPY_ATTRIBUTES,
          StandardCopyOption.REPLACE_EXISTING);
      nodes.put(name, new Node(name));
    }
    old = node(ALICE).seals();
    wires.mend();
    wires.afterwards = this::allHearEachOther;
  }

  private Node node(NodeName name) {
    return Optional.ofNullable(nodes.get(name)).orElseThrow();
  }

  /** Also checks that this would be true if any node restarted now. */
  private void allHearEachOther() {
    try {
      for (Node to : nodes.values()) {
        List<String> afterRestart = to.store.read().names();
        for (Node from : nodes.values()) {
          String fromAfterRestart = from.store.read().names().getFirst();
          assertThat(to.ring.names()).contains(from.seals(), fromAfterRestart);
          assertThat(afterRestart).contains(from.seals(), fromAfterRestart);
        }
      }
    } catch (LinksException e) {
      throw new AssertionError(e);
    }
  }

  private ApiReply renew(NodeName at, NodeName... without) {
    return renew(Optional.ofNullable(wires.calls.get(at)).orElseThrow(), without);
  }

  private static ApiReply renew(SecretCalls calls, NodeName... without) {
    String body = Json.text(new KeyRenewal(List.of(without)));
    return Routes.answerLocally(
        new ApiCall("POST", Endpoints.RENEW_KEY.path(), "", body, "root@alice"),
        NodeServices.of(calls));
  }

  /** Returns alice's handler, which calls the other nodes through {@code others}. */
  private SecretCalls alice(Function<ApiCall, CompletableFuture<ApiReply>> others) {
    LocalClusterKeys keys = new LocalClusterKeys(node(ALICE).store, node(ALICE).ring, ring -> {});
    return new SecretCalls(ALICE, keys, NO_DEVICES, Wires.NO_MAIL, others);
  }

  private void allHaveOnly(String key) {
    assertThat(nodes.values())
        .allSatisfy(n -> {
          assertThat(n.ring.names()).containsExactly(key);
          assertThat(n.store.read().names()).containsExactly(key);
          assertThat(n.store.unfinished()).isEmpty();
        });
  }

  private static KeyRenewed done(ApiReply reply) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return Json.read(reply.body(), KeyRenewed.class);
  }

  @Test
  void allNodesEndWithOnlyTheNewKey() {
    KeyRenewed renewed = done(renew(BOB));
    assertThat(renewed.nodes()).isEqualTo(ALL);
    assertThat(renewed.key()).isNotEqualTo(old);
    allHaveOnly(renewed.key());
  }

  @Test
  void skippedWitnessKeepsOnlyTheOldKey() {
    wires.witnesses = List.of(CAROL);
    wires.afterwards = () -> {};
    KeyRenewed renewed = done(renew(BOB, CAROL));
    assertThat(node(ALICE).ring.names()).containsExactly(renewed.key());
    assertThat(node(CAROL).ring.names()).containsExactly(old);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Slow
  void interruptedRotationCanBeFinishedFromAnyNode(boolean onlyAnswerLost) throws Exception {
    for (int step = 0; step < STEPS; step++) {
      for (NodeName again : ALL) {
        begin();
        wires.breakAfter(step, onlyAnswerLost);
        assertThat(renew(ALICE).status()).as("broken off at " + step).isNotEqualTo(200);
        wires.mend();
        // The failed node restarts with the state on its disk.
        NodeName died = ALL.get(step % ALL.size());
        nodes.put(died, new Node(died));
        allHearEachOther();
        KeyRenewed renewed = done(renew(again));
        assertThat(renewed.key()).isNotEqualTo(old);
        allHaveOnly(renewed.key());
      }
    }
  }

  @Test
  void offlineNodeIsNamedAndMayBeSkipped() throws Exception {
    wires.standings.put(CAROL, Standing.FENCED);
    assertThat(renew(ALICE).body()).contains("carol is offline", "--without carol");
    nodes.remove(CAROL);
    KeyRenewed renewed = done(renew(ALICE, CAROL));
    assertThat(renewed.without()).containsExactly(CAROL);
    allHaveOnly(renewed.key());
    assertThat(new Node(CAROL).seals()).isEqualTo(old);
  }

  @Test
  void onlineNodeCannotBeSkipped() {
    assertThat(renew(ALICE, CAROL).body()).contains("carol is online and needs the key");
    assertThat(renew(ALICE, new NodeName("dave")).body()).contains("no node 'dave'");
    allHaveOnly(old);
  }

  @Test
  void manuallyChangedKeyFileBlocksTheRotation() throws Exception {
    wires.afterwards = () -> {};
    Files.delete(key(BOB));
    KeyFile.create(key(BOB));
    assertThat(renew(ALICE).body())
        .contains("bob: the key file was changed after the daemon started");
    assertThat(node(ALICE).seals()).isEqualTo(old);
  }

  @Test
  void noRequestOrResponseContainsThePlainKey() throws Exception {
    List<String> said = new ArrayList<>();
    SecretCalls calls =
        alice(call -> {
          said.add(call.body());
          CompletableFuture<ApiReply> reply = wires.carry(call);
          said.add(reply.join().body());
          return reply;
        });
    ApiReply reply = renew(calls);
    done(reply);
    said.add(reply.body());
    String secret = Files.readString(key(BOB)).strip();
    assertThat(String.join("\n", said)).isNotEmpty().doesNotContain(secret);
  }
}

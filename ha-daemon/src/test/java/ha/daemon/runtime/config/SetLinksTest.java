package ha.daemon.runtime.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.ApiError;
import ha.api.ApplyRequest;
import ha.core.call.ApiReply;
import ha.membership.ledger.DirectoryDisk;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.LogEntry;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New addresses for a stopped node, from the command to the corrected configuration. */
final class SetLinksTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final String YAML =
      """
      cluster: {name: test, port: 7000, fencing: false}
      nodes:
        alice: {links: [127.0.0.1]} # rack 1
        bob:
          links:
          - 127.0.0.2
      """;

  @TempDir private Path directory;
  private final List<ApplyRequest> applied = new ArrayList<>();

  private NodeConfig config() throws Exception {
    return NodeConfigReader.read(directory.resolve("had.yaml"), _ -> {});
  }

  private Path ledger() {
    return directory.resolve("ledger");
  }

  @BeforeEach
  void storeConfiguration() throws IOException {
    Files.writeString(
        directory.resolve("had.yaml"), "node: alice\nstate-directory: " + directory + "\n");
    try (DirectoryDisk disk = DirectoryDisk.open(ledger())) {
      LedgerEntry entry = new LedgerEntry.DefinitionsApplied(Instant.EPOCH, YAML, "root@alice", "");
      LedgerStore.open(disk, Instant.EPOCH)
          .perform(new DiskWrite.Append(List.of(new LogEntry(1, new Term(1), entry)), 1));
    }
  }

  private String setLinks(String... arguments) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SetLinks.run(config(), List.of(arguments), new PrintStream(out, true, UTF_8));
    return out.toString(UTF_8);
  }

  private ActiveLinkAddresses atStartWith(String yaml) throws IOException {
    return ActiveLinkAddresses.at(
        ConfigLoader.recorded(yaml).orElseThrow(), ALICE, LinkOverrides.read(directory));
  }

  @Test
  void theDaemonUsesTheNewAddressesAndTheReplicatedLogIsUntouched() throws Exception {
    var before = LedgerStore.inspect(ledger());

    setLinks("alice=127.1.0.1");
    assertThat(setLinks("bob=127.1.0.2")).contains("alice=127.1.0.1  (was 127.0.0.1)");

    ActiveLinkAddresses addresses = atStartWith(YAML);
    assertThat(addresses.own()).hasToString("[/127.1.0.1:7000]");
    assertThat(addresses.peers().get(BOB)).hasToString("[/127.1.0.2:7000]");
    assertThat(addresses.after(ConfigLoader.recorded(YAML).orElseThrow()).needRestart()).isEmpty();
    assertThat(LedgerStore.inspect(ledger())).isEqualTo(before);
  }

  @Test
  void aLaterChangeOfTheConfigurationWins() throws Exception {
    setLinks("alice=127.1.0.1");

    assertThat(atStartWith(YAML.replace("127.0.0.1", "127.2.0.1")).own())
        .hasToString("[/127.2.0.1:7000]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "carol=127.1.0.3 | there is no node 'carol'",
        "alice | expected NODE=ADDRESS",
        "alice=127.1.0.1, | expected NODE=ADDRESS",
        "alice=127.1.0.999 | not valid",
        "alice=127.0.0.2 | not valid"
      })
  void wrongArgumentsChangeNothing(String argument, String message) throws Exception {
    assertThatThrownBy(() -> setLinks(argument))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
    assertThat(LinkOverrides.read(directory)).isEqualTo(LinkOverrides.NONE);
  }

  @Test
  void aRunningDaemonHasToBeStoppedFirst() throws Exception {
    try (DirectoryDisk _ = DirectoryDisk.open(ledger())) {
      assertThatThrownBy(() -> setLinks("alice=127.1.0.1"))
          .hasMessageContaining("systemctl stop had");
    }
  }

  @Test
  void theCurrentRevisionIsCorrectedAndThenTheOverridesAreRemoved() throws Exception {
    setLinks("alice=127.1.0.1", "bob=127.1.0.2");
    LinkCorrection correction =
        new LinkCorrection(
            config(),
            LinkOverrides.read(directory),
            call -> {
              applied.add(call.read(ApplyRequest.class));
              return CompletableFuture.completedFuture(
                  ApiReply.failed(
                      new ApiError(
                          ApiError.Kind.CONFLICT,
                          "changed meanwhile",
                          "",
                          "",
                          Optional.empty(),
                          List.of())));
            });
    String newer = YAML + "resources: {web: {agent: dummy}}\n";

    correction.correct(revision(1, YAML));
    correction.correct(revision(2, newer));

    assertThat(applied).hasSize(2);
    ApplyRequest last = applied.getLast();
    assertThat(last.base()).contains(2L);
    assertThat(last.yaml()).contains("[127.1.0.1]} # rack 1", "[127.1.0.2]", "web:");
    assertThat(directory.resolve("link-overrides")).exists();

    correction.correct(revision(3, last.yaml()));
    assertThat(applied).hasSize(2);
    assertThat(directory.resolve("link-overrides")).doesNotExist();
  }

  private static Revision revision(long number, String yaml) {
    return new Revision(number, Instant.EPOCH, yaml, "root@alice", "");
  }
}

package ha.pacemaker.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import ha.pacemaker.conformance.Comparison;
import ha.pacemaker.conformance.Difference;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The fuzzer itself: seeds repeat, and it notices what differs. */
final class FuzzTest {
  @TempDir private Path folder;

  @Test
  void oneSeedIsOneSituation() {
    assertThat(Xml.text(RandomCib.of(7))).isEqualTo(Xml.text(RandomCib.of(7)));
    Document cib = RandomCib.of(7);
    assertThat(Xml.text(Mutation.of(cib, 3))).isEqualTo(Xml.text(Mutation.of(cib, 3)));
    assertThat(Xml.text(cib)).as("the original stays").isEqualTo(Xml.text(RandomCib.of(7)));
  }

  @Test
  void everySeedIsReadAndDecided() {
    for (int seed = 1; seed <= 100; seed++) {
      assertThat(Ours.decide(RandomCib.of(seed)).has("error")).as("seed %d", seed).isFalse();
    }
  }

  @Test
  void noticesWhatDiffers() {
    ObjectMapper mapper = new ObjectMapper();
    String plan =
        """
        {"after": {"multiset": {"p": {"active": [["%s", "Started"]]}}},
         "actions": [{"action": "start", "base": "p", "node": "%s"}],
         "graph": [{"kind": "resource", "op": "monitor", "base": "p", "node": "n1"},
                   {"kind": "resource", "op": "start", "base": "p", "node": "%s"}],
         "precedence": [[0, 1]]}
        """;
    assertThat(
            Comparison.between(
                mapper.readTree(plan.formatted("n1", "n1", "n1")),
                mapper.readTree(plan.formatted("n2", "n1", "n1"))))
        .extracting(Difference::toString)
        .containsExactly("placement -p Started @n1", "placement +p Started @n2");
  }

  @Test
  @NeedsPackages
  void agreesWithThePeerOnMostSeeds() throws IOException {
    Needs.that(Peer.present(), "no crm_simulate (Debian package pacemaker-cli-utils)");
    assertThat(Peer.present()).as("CI must have crm_simulate").isTrue();
    Peer peer = new Peer(folder);
    int agree = 0;
    for (int seed = 1; seed <= 15; seed++) {
      Verdict verdict = Verdict.of(RandomCib.of(seed), peer);
      agree += verdict.agrees() || verdict.refused() ? 1 : 0;
    }
    assertThat(agree).isGreaterThan(10);
  }

  @Test
  @NeedsPackages
  void writesTheInputAndPacemakersPlanAsACorpus() throws IOException {
    Needs.that(Peer.present(), "no crm_simulate (Debian package pacemaker-cli-utils)");
    Path cib = Path.of("../config-examples/pacemaker-cib.xml");

    int status = CorpusWriter.write(List.of(cib), folder, System.out);

    assertThat(status).isZero();
    assertThat(folder.resolve("xml/pacemaker-cib.xml")).hasSameBinaryContentAs(cib);
    JsonNode expected = new ObjectMapper().readTree(folder.resolve("expected/pacemaker-cib.json"));
    assertThat(expected.get("test").asString()).isEqualTo("pacemaker-cib");
    assertThat(expected.at("/date/source").asString()).isEqualTo("execution-date");
    assertThat(Comparison.between(expected, Ours.decide(Xml.read(cib)))).isEmpty();
  }

  @Test
  void saysWhatItFound() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    int status =
        new Campaign(Arguments.read("--seeds", "1..4", "--no-shrink", "--threads", "1"), out).run();
    String said = bytes.toString(StandardCharsets.UTF_8);
    if (Peer.present()) {
      assertThat(said).contains("situations:");
    } else {
      assertThat(said).startsWith("skipped");
      assertThat(status).isZero();
    }
  }
}

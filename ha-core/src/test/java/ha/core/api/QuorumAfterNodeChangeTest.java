package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.core.api.config.NodeChanges;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A change of the nodes that would lose quorum is refused. */
final class QuorumAfterNodeChangeTest extends HandlerScene {
  private static final String ALONE = "alice: {links: [127.0.0.1]}";
  private static final String BOTH = ALONE + ", bob: {links: [127.0.0.2]}";
  private static final String WITHOUT_VOTE = ", carol: {links: [127.0.0.3], votes: 0}";
  private static final String WITH_VOTE = ", carol: {links: [127.0.0.3]}";

  private static Definitions of(String nodes) {
    String yaml =
        """
        cluster: {name: test, fencing: false}
        nodes: {%s}
        resources: {}
        """
            .formatted(nodes);
    return new YamlReader().read("next.yaml", yaml).definitions().orElseThrow();
  }

  private Optional<ApiError> lost(String now, String next) {
    try {
      new NodeChanges(leading(), of(now), of(next)).requireQuorum();
      return Optional.empty();
    } catch (Refusal e) {
      return Optional.of(e.error());
    }
  }

  @Test
  void newNodeThatQuorumNeedsJoinsWithoutAVoteFirst() {
    members = Set.of(ALICE);

    assertThat(lost(ALONE, ALONE + WITH_VOTE).orElseThrow())
        .satisfies(error -> {
          assertThat(error.kind()).isEqualTo(ApiError.Kind.REFUSED);
          assertThat(error.message()).contains("1 of 2 votes").contains("carol");
          assertThat(error.toString()).contains("votes: 0");
        });
    assertThat(lost(ALONE, ALONE + WITHOUT_VOTE)).isEmpty();

    members = Set.of(ALICE, CAROL);
    assertThat(lost(ALONE + WITHOUT_VOTE, ALONE + WITH_VOTE)).isEmpty();
  }

  @Test
  void survivorMayRemoveItsPeerButNotAddAVoter() {
    members = Set.of(ALICE);

    assertThat(lost(BOTH, BOTH.replace("bob: {", "bob: {preference: 2, "))).isEmpty();
    assertThat(lost(BOTH, ALONE + WITHOUT_VOTE)).isEmpty();
    assertThat(lost(BOTH, ALONE + WITH_VOTE)).isPresent();
    assertThat(lost(BOTH, BOTH + WITH_VOTE)).isPresent();
  }

  @Test
  void nodesThatKeepQuorumMayAddOthers() {
    assertThat(lost(BOTH, BOTH + WITH_VOTE)).isEmpty();
  }
}

package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.api.config.NodeChanges;
import ha.model.Incarnation;
import ha.model.ledger.LedgerEntry;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node that is added to a running cluster has no resources. A former member may have some. */
final class NewNodeStateTest extends HandlerScene {
  private static final String WITHOUT_CAROL = YAML.replaceAll("(?m)^ +carol: .*\n", "");

  @Test
  void addedNodeIsKnownToRunNothing() {
    activeConfig = read(WITHOUT_CAROL);

    assertThat(NodeChanges.newcomers(leading(), definitions().orElseThrow()))
        .containsExactly(new LedgerEntry.NodeLeft(AT, CAROL, Incarnation.UNKNOWN));
  }

  @Test
  void formerMemberIsNotTreatedAsANewNode() {
    activeConfig = read(WITHOUT_CAROL);
    commit(new LedgerEntry.NodeLost(AT, CAROL, new Incarnation(1), "not heard any more"));

    assertThat(NodeChanges.newcomers(leading(), definitions().orElseThrow())).isEmpty();
  }

  @Test
  void initialOrUnchangedConfigurationAddsNoNode() {
    assertThat(NodeChanges.newcomers(leading(), definitions().orElseThrow())).isEmpty();
    activeConfig = Optional.empty();
    assertThat(NodeChanges.newcomers(leading(), definitions().orElseThrow())).isEmpty();
  }
}

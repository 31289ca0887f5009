package ha.membership.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Incarnation;
import ha.model.json.Json;
import org.junit.jupiter.api.Test;

/** Tests reading the metadata that daemons of format 1 wrote. */
class MetaTest {
  @Test
  void format1HasNoFenceTargets() {
    String written =
        """
        {"incarnation":7,"promised":0,"promisedTo":null,"lastMan":null}\
        """;
    assertThat(Json.read(written, Meta.class)).isEqualTo(Meta.fresh(new Incarnation(7)));
  }
}

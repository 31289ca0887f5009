package ha.model.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ConsoleChangeTest {
  @Test
  void theEventOfAVmTokenNamesItsVmsInsteadOfARole() {
    List<ResourceId> vms = List.of(new ResourceId("web"), new ResourceId("mail"));
    var token =
        new ApiToken(
            "anna",
            AccessRole.VIEWER,
            "",
            "",
            Instant.EPOCH,
            Instant.EPOCH,
            "",
            "",
            vms,
            new TreeMap<>());

    assertThat(new ConsoleChange.AddToken(token).event("").orElseThrow().text())
        .isEqualTo("token anna was created for web, mail");
  }
}

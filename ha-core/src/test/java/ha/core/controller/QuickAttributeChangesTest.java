package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.WatchdogReport;
import ha.membership.agreement.AgreementEvent.Append;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last value of an attribute wins, although earlier ones are not committed yet. */
final class QuickAttributeChangesTest {
  private static final String REMOVED = "-";

  private final Stage alice =
      new Stage(ALICE, Samples.yaml(List.of(ALICE, BOB), "resources: {web: {agent: dummy}}\n"));
  private final Deque<Append> pending = new ArrayDeque<>();

  QuickAttributeChangesTest() {
    alice.lead(ALICE, BOB);
  }

  /** Commits only the first of the values. */
  private void change(String name, String values) {
    for (String value : values.split(" ", -1)) {
      set(name, value);
      alice.commits = false;
    }
  }

  private void set(String name, String value) {
    var effects =
        alice.step(
            new CoreEvent.AttributeSet(name, Optional.of(value).filter(v -> !v.equals(REMOVED))));
    if (!alice.commits) {
      pending.addAll(Stage.forAgreement(Append.class, effects));
    }
  }

  private String recorded(String name) {
    return alice
        .controller()
        .record()
        .attributes()
        .getOrDefault(ALICE, new TreeMap<>())
        .getOrDefault(name, REMOVED);
  }

  @ParameterizedTest
  @CsvSource({
    "uplink, up lost up, up",
    "uplink, - lost -, -",
    "uplink, up - up, up",
    "drbd-web, disk=Outdated disk=UpToDate disk=Outdated, disk=Outdated",
    "'#fence-check/pdu/bob', ok failed ok, ok"
  })
  void aValueThatChangesBackIsRecorded(String name, String values, String last) {
    change(name, values);
    pending.forEach(alice::committed);

    assertThat(recorded(name)).isEqualTo(last);
  }

  @Test
  void aWatchdogThatIsDisabledAgainIsNotTrusted() {
    change(WatchdogReport.ATTRIBUTE, "- PT5S -");
    pending.forEach(alice::committed);

    assertThat(alice.controller().record().node(ALICE).resetWithin()).isEmpty();
  }

  @Test
  void aValueThatIsSetBetweenTwoCommitsIsRecorded() {
    change("uplink", "up lost up");
    alice.committed(pending.remove());
    set("uplink", "lost");
    pending.forEach(alice::committed);

    assertThat(recorded("uplink")).isEqualTo("lost");
  }

  @ParameterizedTest
  @CsvSource({
    "up lost up, 1, up",
    "- lost -, 1, -",
    "up - up, 1, up",
    "- up lost up, 2, up",
    "up - lost -, 2, -"
  })
  void theNextTermRecordsAValueWhoseEntryWasLost(String values, int committed, String last) {
    change("uplink", values);
    pending.stream().limit(committed).forEach(alice::committed);
    assertThat(recorded("uplink")).isNotEqualTo(last);

    alice.commits = true;
    alice.lead(ALICE, BOB);

    assertThat(recorded("uplink")).isEqualTo(last);
  }
}

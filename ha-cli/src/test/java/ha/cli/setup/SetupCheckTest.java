package ha.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.cli.ExitCode;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import ha.setup.SetupFailure;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class SetupCheckTest {
  private static Definitions with(String aliceFence, String bobFence) {
    return new YamlReader()
        .lenient()
        .read(
            "",
            """
            cluster: {name: web}
            nodes:
              alice: {links: [10.0.0.1], fence: [%s]}
              bob: {links: [10.0.0.2], fence: [%s]}
            fence-devices:
              a: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: a}
              b: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: b}
              slots: {agent: disk, device: /dev/sdb3}
            """
                .formatted(aliceFence, bobFence))
        .definitions()
        .orElseThrow();
  }

  @Test
  void aCheckIsRepeatedOnlyAfterALostLeaderHasBeenReplaced() throws SetupFailure {
    assertThat(steps(ExitCode.NO_QUORUM, ExitCode.OK)).isEqualTo("run wait run 0");
    assertThat(steps(ExitCode.FAILED)).isEqualTo("run " + ExitCode.FAILED);
    assertThat(steps(ExitCode.NO_QUORUM, ExitCode.NO_QUORUM, ExitCode.NO_QUORUM))
        .isEqualTo("run wait run wait run " + ExitCode.NO_QUORUM);
  }

  /** The steps for a command with these exit codes, and then the result. */
  private static String steps(Integer... codes) throws SetupFailure {
    Iterator<Integer> next = List.of(codes).iterator();
    StringBuilder steps = new StringBuilder();
    int code =
        SetupCheck.retried(
            () -> {
              steps.append("run ");
              return next.next();
            },
            () -> steps.append("wait "));
    return steps.append(code).toString();
  }

  @Test
  void itIsSaidWhatBmcsAloneCannotDo() {
    assertThat(SetupCheck.limit(with("a", "b"), "bob"))
        .hasSize(2)
        .first()
        .asString()
        .endsWith("hactl fence confirm bob");
    assertThat(SetupCheck.limit(with("a, slots", "b, slots"), "bob")).isEmpty();
  }

  @Test
  void theWarningFollowsTheLevelsOfEachServer() {
    assertThat(SetupCheck.limit(with("[a, slots]", "[b, slots]"), "bob")).hasSize(2);
    assertThat(SetupCheck.limit(with("a", "b, slots"), "bob"))
        .first()
        .asString()
        .endsWith("hactl fence confirm alice");
  }
}

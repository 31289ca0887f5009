package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.Endpoints;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code hactl init} and {@code hactl join} on a host whose daemon is running. */
class SetupTest extends CommandTest {
  @Test
  void aMistypedCodeIsReportedBeforeTheHostIsChecked() {
    String config = directory().resolve("had.yaml").toString();

    Run run = new Run.How(directory().resolve("none.sock")).hactl("join", "x1", "--config", config);

    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("incomplete or mistyped");
  }

  @ParameterizedTest
  @ValueSource(strings = {"init", "join x"})
  void aDaemonThatWaitsForOthersIsToBeStoppedFirst(String command) {
    daemon()
        .fail(
            Endpoints.CONFIG,
            new ApiError(
                Kind.NOT_FOUND,
                "no definitions were applied yet",
                "",
                "",
                Optional.empty(),
                List.of(Fix.advice("hactl config history"))));
    String config = directory().resolve("had.yaml").toString();
    Run run = run().hactl((command + " --config " + config).split(" "));
    assertThat(run.err())
        .containsIgnoringWhitespaces("there is no cluster yet")
        .contains("run 'systemctl stop had', then run this command again")
        .doesNotContain("config history");
    assertThat(run.code()).isNotZero();
  }
}

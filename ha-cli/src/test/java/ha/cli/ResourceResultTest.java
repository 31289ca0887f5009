package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Dependencies;
import ha.api.Endpoints;
import ha.api.ProgressPage;
import ha.api.ProgressPage.ProgressEvent;
import ha.model.ResourceId;
import ha.model.definition.SourcePosition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Commands about one resource, in a cluster that never settles. */
final class ResourceResultTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");

  private void busy(String resource, ProgressEvent... events) {
    var dependent =
        new Dependencies.Dependency(
            new ResourceId("proxy"), Dependencies.Kind.AFTER, WEB, true, "", SourcePosition.NONE);
    daemon().on(Endpoints.DEPENDENCIES, _ -> new Dependencies(List.of(dependent), false));
    daemon()
        .on(
            Endpoints.PROGRESS,
            _ ->
                new ProgressPage(
                    "7.41",
                    false,
                    false,
                    List.of(events),
                    Optional.of(List.of(new ResourceId(resource)))));
  }

  @Test
  void aFailureIsPrintedAndEndsTheCommand() {
    busy(
        "unrelated",
        new ProgressEvent(
            Samples.NOW,
            ProgressPage.Kind.FAILED,
            Optional.of(WEB),
            Optional.of(Samples.ALICE),
            "migrate_to web on alice",
            "no route"));

    Run run = run().hactl("migrate", "web", "--to", "bob");

    assertThat(run.out()).contains("✖ migrate_to web on alice  no route", "web was not moved");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void aSuccessEndsTheCommand() {
    busy("unrelated");

    assertThat(run().hactl("start", "web").code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void theCommandWaitsForDependents() {
    busy("proxy");

    assertThat(run().hactl("start", "web", "--timeout", "200ms").out()).contains("not finished");
  }

  @Test
  void theCommandWaitsForAMoveThatHasNotStarted() {
    busy("unrelated");

    assertThat(run().hactl("migrate", "web", "--to", "bob", "--timeout", "200ms").out())
        .contains("not finished");
  }
}

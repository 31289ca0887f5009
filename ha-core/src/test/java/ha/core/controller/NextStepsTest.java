package ha.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The advice for a cluster without resources. */
final class NextStepsTest {
  private final EvacuationScene scene = new EvacuationScene("  only: {agent: dummy}\n");

  @Test
  void eachStepDisappearsWhenItIsDone() {
    assertThat(advice()).containsOnly("fencing-not-tested");

    scene.reconfigure("resources:\n  only: {agent: dummy}\n", "# more\n");
    assertThat(advice())
        .containsExactly(
            "fencing-not-tested",
            "fencing-not-tested",
            "fence-shares-power",
            "alert-recipient-missing",
            "vm-not-backed-up",
            "cluster-empty");

    scene.reconfigure(
        "# more",
        "alerts: {team: {agent: /bin/true, kinds: [error, warning]}}\n"
            + "backup: {repository: /mnt/nas}");
    assertThat(advice())
        .endsWith("fence-shares-power", "alert-delivery-not-tested", "cluster-empty");
  }

  @Test
  void aSingleServerNeedsTheSecondOneFirst() {
    scene.reconfigure("resources:\n  only: {agent: dummy}\n", "");
    scene.reconfigure("  bob: {links: [127.0.0.2], fence: [b], utilization: {memory: 100}}\n", "");

    assertThat(advice())
        .containsExactly(
            "no-spare-server", "alert-recipient-missing", "vm-not-backed-up", "cluster-empty");
  }

  private List<String> advice() {
    return scene.status().protection().orElseThrow().advice().stream()
        .map(step -> step.code().value())
        .toList();
  }
}

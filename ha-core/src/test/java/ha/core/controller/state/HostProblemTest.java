package ha.core.controller.state;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.ConnectedControllers;
import ha.core.controller.Samples;
import ha.core.controller.event.CoreEvent;
import ha.model.MonoTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HostProblemTest {
  @Test
  void theLeaderLearnsOfAProblemWithoutALedgerEntry() {
    ConnectedControllers cluster =
        new ConnectedControllers(
            Samples.yaml(List.of(ALICE, BOB), "resources:\n  web: {agent: dummy}\n"),
            List.of(ALICE, BOB));
    cluster.lead(ALICE, BOB);
    cluster.settle();
    var position = cluster.record().position();
    String name = HostProblem.Kind.STATE_DISK.attribute();
    String value = new HostProblem("the disk is full", "", "free space").write();

    cluster.step(BOB, new CoreEvent.AttributeSet(name, Optional.of(value)));
    cluster.settle();

    Now now = new Now(new MonoTime(cluster.nanos()), cluster.wall(), true, false);
    assertThat(cluster.node(ALICE).leaderView(now).orElseThrow().members())
        .hasEntrySatisfying(BOB, bob -> assertThat(bob.attributes()).containsEntry(name, value));
    assertThat(cluster.record().position()).isEqualTo(position);

    cluster.lead(ALICE, BOB);
    cluster.settle();
    assertThat(cluster.node(ALICE).leaderView(now).orElseThrow().members())
        .hasEntrySatisfying(BOB, bob -> assertThat(bob.attributes()).containsEntry(name, value));
    assertThat(cluster.record().attributes().toString()).doesNotContain(name);

    cluster.step(BOB, new CoreEvent.AttributeSet(name, Optional.empty()));
    cluster.settle();
    assertThat(cluster.node(ALICE).leaderView(now).orElseThrow().members())
        .hasEntrySatisfying(BOB, bob -> assertThat(bob.attributes()).isEmpty());
  }
}

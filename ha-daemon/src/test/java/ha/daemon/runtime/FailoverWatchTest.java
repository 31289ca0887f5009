package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FailoverReadiness.Survival;
import ha.core.ReadyPair;
import ha.core.api.view.ApiView;
import ha.host.schedule.VirtualTasks;
import ha.model.definition.Definitions;
import ha.policy.Scheduler;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class FailoverWatchTest {
  @Test
  void anEarlierResultIsNotReadyWhileTheCheckIsDeferred() {
    ApiView view = ReadyPair.leaderView();
    Definitions definitions = view.definitions().orElseThrow();
    VirtualTasks daemon = new VirtualTasks();
    FailoverWatch watch = new FailoverWatch(Scheduler::decide, daemon.tasks, () -> view);
    daemon.publish(definitions, view.record());
    assertThat(watch.of(view).readinessIn(view).orElseThrow().verdict()).isEqualTo(Survival.READY);

    daemon.tasks.publish(VirtualTasks.leader(definitions, view.record(), true, true));
    daemon.pass(Duration.ofMinutes(1));
    assertThat(watch.of(view).readinessIn(view).orElseThrow().summary())
        .isEqualTo("failover is not verified: the cluster has changed since the last check");

    daemon.publish(definitions, view.record());
    daemon.pass(Duration.ofMinutes(1));
    assertThat(watch.of(view).readinessIn(view).orElseThrow().verdict()).isEqualTo(Survival.READY);
    assertThat(daemon.scheduler.runDue()).isEmpty();
  }
}

package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.model.ResourceId;
import ha.model.Term;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the scheduling of operations in virtual time: their starts and results, in seconds. */
class ExecutorMachineTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration TEN = Duration.ofSeconds(10);

  private final VirtualExecutor executor = new VirtualExecutor();

  @Test
  void operationsAreSerialPerResourceAndParallelAcrossResources() {
    executor.order("start a");
    executor.order("stop a");
    executor.order("start b");
    executor.pass(LONG);
    assertThat(executor.news())
        .containsExactly(
            "0.0 start a",
            "0.0 start b",
            "1.0 start a: Ok",
            "1.0 start b: Ok",
            "1.0 stop a",
            "2.0 stop a: Ok");
  }

  @Test
  void monitorsThatAreDueAtNearlyTheSameTimeRunTogether() {
    executor.pass(Duration.ofMillis(100));
    executor.order("monitor a", TEN, 0);
    executor.pass(Duration.ofMillis(200));
    executor.order("monitor b", TEN, 0);
    executor.pass(Duration.ofSeconds(12));
    assertThat(executor.news()).contains("12.0 monitor a", "12.0 monitor b");
  }

  @Test
  void allStopsRunInParallelAfterTheLimitIsRemoved() {
    for (String resource : "abcdef".split("")) {
      executor.order("stop " + resource);
    }
    executor.pass(Duration.ofMillis(500));
    executor.step(new ExecutorEvent.LimitRemoved());
    executor.pass(LONG);
    assertThat(executor.news()).contains("0.0 stop d", "0.5 stop e", "0.5 stop f");
  }

  /** One of the four slots is reserved for operations that change a resource. */
  @Test
  void monitorsNeverOccupyAllSlots() {
    for (String resource : "abcd".split("")) {
      executor.order("monitor " + resource);
    }
    executor.order("stop e");
    executor.pass(Duration.ofMillis(500));
    assertThat(executor.news())
        .containsExactly("0.0 monitor a", "0.0 monitor b", "0.0 monitor c", "0.0 stop e");
  }

  @Test
  void operationOfAnOlderTermIsRefusedWhenItsTurnComes() {
    executor.order("start a");
    executor.order("stop a");
    executor.pass(Duration.ofMillis(500));
    executor.step(new ExecutorEvent.TermBegan(new Term(2)));
    executor.pass(LONG);
    assertThat(executor.news())
        .containsExactly(
            "0.0 start a",
            "1.0 start a: Ok",
            "1.0 stop a: term 1 has ended; the current leader term is 2");
  }

  /** The leader must not conclude that the start never ran, and start the resource elsewhere. */
  @Test
  void startIsNotRetriedInANewTermButReportsItsResult() {
    executor.order("start a");
    executor.pass(Duration.ofMillis(500));
    assertThat(executor.asksAgain("start a")).isTrue();
    executor.step(new ExecutorEvent.TermBegan(new Term(2)));
    assertThat(executor.asksAgain("start a")).isFalse();
    executor.pass(LONG);
    assertThat(executor.news()).containsExactly("0.0 start a", "1.0 start a: Ok");
  }

  @Test
  void queuedOperationCanBeDropped() {
    executor.order("start a");
    executor.order("stop a");
    executor.pass(Duration.ofMillis(500));
    executor.step(new ExecutorEvent.QueueCancelled("a test"));
    executor.pass(LONG);
    assertThat(executor.news())
        .containsExactly("0.0 start a", "0.5 stop a: a test", "1.0 start a: Ok");
  }

  @Test
  void monitorReportsItsFirstResultAndEachChangeUntilTheStop() {
    executor.order("monitor a", TEN, 0);
    executor.pass(Duration.ofSeconds(30));
    assertThat(executor.news()).contains("0.0 monitor a", "1.0 monitor a: Ok").hasSize(4);
    executor.answer("monitor a", AgentResult.NOT_RUNNING);
    executor.pass(Duration.ofSeconds(10));
    assertThat(executor.news()).last().asString().endsWith("monitor a: NotRunning");
    executor.order("stop a");
    executor.pass(LONG);
    assertThat(executor.news()).containsExactly("40.0 stop a", "41.0 stop a: Ok");
  }

  @Test
  void aDegradedMonitorReportsEachNewReasonOnce() {
    executor.answer("monitor a", new AgentResult.Ok(true, "I/O is suspended"));
    executor.order("monitor a", TEN, 0);
    executor.pass(Duration.ofSeconds(30));
    executor.news();
    executor.answer("monitor a", new AgentResult.Ok(true, "not connected"));
    executor.pass(Duration.ofSeconds(30));
    assertThat(executor.news()).filteredOn(line -> line.endsWith(": Ok")).hasSize(1);
  }

  /** The allowed timeout is retried immediately. The second one is reported. */
  @Test
  void consecutiveTimeoutsAreToleratedOnlyUpToTheLimit() {
    executor.order("monitor a", TEN, 1);
    executor.pass(Duration.ofSeconds(5));
    executor.news();
    executor.answer("monitor a", new TimedOut("slow"));
    executor.pass(Duration.ofSeconds(9));
    assertThat(executor.news())
        .extracting(line -> line.substring(line.indexOf(' ') + 1))
        .containsExactly("monitor a", "monitor a: excused", "monitor a", "monitor a: TimedOut");
  }

  @Test
  void operationBehindAHungAgentTimesOutWithoutRunning() {
    executor.answer("start a", new TimedOut("hangs"));
    executor.order("start a");
    executor.order("stop a");
    executor.pass(LONG);
    assertThat(executor.news())
        .containsExactly("0.0 start a", "1.0 start a: TimedOut", "21.0 stop a: TimedOut");
    executor.order("stop a");
    executor.pass(Duration.ofSeconds(5));
    executor.step(new ExecutorEvent.HangingEnded(new ResourceId("a")));
    executor.pass(LONG);
    assertThat(executor.news()).containsExactly("65.0 stop a", "66.0 stop a: Ok");
  }

  @Test
  void agentEventIsReportedToTheRequesterOfTheMonitor() {
    ResourceId a = new ResourceId("a");
    executor.step(new ExecutorEvent.Noticed(a, ScriptedAgent.NAME, AgentResult.NOT_RUNNING));
    assertThat(executor.news()).containsExactly("0.0 nobody ordered to hear that a has ended");
    executor.order("monitor a", LONG, 0);
    executor.pass(TEN);
    executor.news();
    executor.step(new ExecutorEvent.Noticed(a, ScriptedAgent.NAME, AgentResult.NOT_RUNNING));
    executor.step(new ExecutorEvent.Changed(a));
    executor.pass(Duration.ofMillis(300));
    assertThat(executor.news()).containsExactly("10.0 monitor a: NotRunning", "10.2 monitor a");
  }
}

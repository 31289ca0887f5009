package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.AttributeSink;
import ha.agents.executor.OperationResult.Finished;
import ha.agents.executor.OperationResult.Refused;
import ha.model.NodeName;
import ha.model.plan.PlannedAction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** An executor with a scripted agent. */
abstract class ExecutorFixture {
  static final NodeName ALICE = new NodeName("alice");
  static final Duration LONG = Duration.ofSeconds(60);
  static final Duration TICK = Duration.ofMillis(20);

  @TempDir Path directory;
  final ScriptedAgent agent = new ScriptedAgent();
  final List<OperationResult> results = new CopyOnWriteArrayList<>();
  final SortedMap<String, String> parameters = new TreeMap<>();
  int timeoutsAllowed;
  boolean force;
  boolean timeOpen;
  volatile Predicate<OperationRequest> permitted = order -> true;
  final AtomicInteger ids = new AtomicInteger();
  Optional<Executor> opened = Optional.empty();

  Executor executor(int limit) {
    AgentSettings settings = AgentSettings.of(directory.resolve("run"), directory.resolve("log"));
    Executor executor =
        new Executor(
            new ExecutorSettings(
                Agents.of(List.of(agent), settings),
                ALICE,
                AttributeSink.NONE,
                settings.runDirectory(),
                limit,
                order -> permitted.test(order),
                PlannedAction.Operation::parameters,
                results::add));
    opened = Optional.of(executor);
    return executor;
  }

  @AfterEach
  void close() {
    opened.ifPresent(Executor::close);
  }

  OperationRequest request(String operation, String resource) {
    return request(operation, resource, Duration.ZERO, LONG, 1);
  }

  OperationRequest request(
      String operation, String resource, Duration interval, Duration timeout, long term) {
    return new PlainOrders(ScriptedAgent.NAME, parameters, timeoutsAllowed, force, timeOpen)
        .of("op" + ids.incrementAndGet(), term, operation, resource, interval, timeout);
  }

  List<Finished> finished() {
    return results.stream().filter(Finished.class::isInstance).map(Finished.class::cast).toList();
  }

  List<String> refusals() {
    return results.stream()
        .filter(Refused.class::isInstance)
        .map(r -> ((Refused) r).reason())
        .toList();
  }

  /** A script that waits until the latch is open. */
  static ScriptedAgent.Script until(CountDownLatch latch) {
    return call -> {
      latch.await();
      return AgentResult.OK;
    };
  }
}

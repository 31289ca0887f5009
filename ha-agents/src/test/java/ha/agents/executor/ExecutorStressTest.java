package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.AttributeSink;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.plan.PlannedAction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the executor's invariants under a random sequence of requests. */
class ExecutorStressTest {
  private static final int LIMIT = 6;
  private static final List<String> OPERATIONS =
      List.of("start", "stop", "monitor", "promote", "demote", "recur", "cancel", "drop", "term");

  @TempDir Path directory;
  private final ScriptedAgent agent = new ScriptedAgent();
  private final Map<String, AtomicInteger> inside = new ConcurrentHashMap<>();
  private final List<String> broken = new CopyOnWriteArrayList<>();
  private final AtomicInteger everywhere = new AtomicInteger();
  private final Set<String> answered = ConcurrentHashMap.newKeySet();

  private AgentResult perform(AgentCall call) {
    String resource = call.resource().value();
    AtomicInteger here = inside.computeIfAbsent(resource, r -> new AtomicInteger());
    if (here.incrementAndGet() > 1) {
      broken.add("two operations of " + resource + " at once");
    }
    if (everywhere.incrementAndGet() > LIMIT) {
      broken.add("more than " + LIMIT + " operations at once");
    }
    LockSupport.parkNanos(200_000);
    everywhere.decrementAndGet();
    here.decrementAndGet();
    return AgentResult.OK;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void keepsTheConcurrencyLimitsAndAnswersEveryRequest(long seed) {
    for (String operation : List.of("start", "stop", "monitor", "promote", "demote")) {
      agent.on(operation, this::perform);
    }
    AgentSettings settings = AgentSettings.of(directory.resolve("run"), directory.resolve("log"));
    Random random = new Random(seed);
    int ordered = 0;
    try (Executor executor =
        new Executor(
            new ExecutorSettings(
                Agents.of(List.of(agent), settings),
                new NodeName("alice"),
                AttributeSink.NONE,
                settings.runDirectory(),
                LIMIT,
                order -> true,
                PlannedAction.Operation::parameters,
                this::told))) {
      long term = 1;
      for (int i = 0; i < 600; i++) {
        String resource = "r" + random.nextInt(12);
        String operation = OPERATIONS.get(random.nextInt(OPERATIONS.size()));
        Duration interval = Duration.ofMillis(1 + random.nextInt(3));
        switch (operation) {
          case "cancel" ->
              executor.cancelRecurring(
                  new OperationKey(new ResourceId(resource), "monitor", interval));
          case "drop" -> executor.cancelQueued("a test says so");
          case "term" -> executor.termBegan(new Term(++term));
          default -> {
            Duration every = operation.equals("recur") ? interval : Duration.ZERO;
            String name = operation.equals("recur") ? "monitor" : operation;
            order(executor, "o" + ordered++, term, resource, name, every);
          }
        }
      }
      int all = ordered;
      await().atMost(Duration.ofSeconds(60)).until(() -> answered.size() == all);
    }
    await().until(() -> everywhere.get() == 0);
    assertThat(broken).isEmpty();
  }

  private static void order(
      Executor executor, String id, long term, String resource, String name, Duration interval) {
    executor.run(new PlainOrders("scripted", Map.of()).of(id, term, name, resource, interval));
  }

  private void told(OperationResult result) {
    switch (result) {
      case OperationResult.Finished f -> answered.add(f.request().operationId());
      case OperationResult.Refused r -> answered.add(r.request().operationId());
      case OperationResult ignored -> {}
    }
  }
}

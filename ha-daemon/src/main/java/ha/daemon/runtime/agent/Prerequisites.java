package ha.daemon.runtime.agent;

import ha.agents.AgentResult;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.daemon.api.config.ClusterMounts;
import ha.daemon.controller.event.CoreEvent;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.CannotRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reports the resources that this node {@linkplain CannotRun cannot run}, so that the planner
 * prefers other nodes. Thread-safe.
 */
final class Prerequisites {
  /** Between two checks of a resource that cannot run. */
  static final Duration RECHECK = Duration.ofSeconds(30);

  /** How long the result of a probe waits for the validation. */
  private static final Duration PROBE_DELAY = Duration.ofMillis(2500);

  /** Reports are part of the cluster state, so their number and length are limited. */
  private static final int MAX_REPORTS = 200;

  private static final int MAX_LENGTH = 200;

  /** Runs an agent's validation. */
  interface Validator {
    AgentResult validate(Need need) throws InterruptedException;
  }

  private final Validator validator;
  private final Executor threads;
  private final Consumer<CoreEvent> loop;

  /** The agent and parameters of each resource on this node, from its latest probe. */
  private final Map<ResourceId, Need> needs = new HashMap<>();

  private final Set<ResourceId> reported = new TreeSet<>();
  private final Map<ResourceId, Primitive> defined = new HashMap<>();
  private ClusterMounts mounts = new ClusterMounts(List.of());

  Prerequisites(Validator validator, Executor threads, Consumer<CoreEvent> loop) {
    this.validator = validator;
    this.threads = threads;
    this.loop = loop;
  }

  /**
   * Takes note of a finished operation. After a probe the resource is validated first, so that the
   * leader has the report before it starts the resource.
   *
   * @param report passes the result on; called once
   */
  void ended(PlannedAction.Operation action, AgentResult result, Runnable report) {
    Need need = new Need(action.base(), action.agent(), action.parameters(), action.environment());
    boolean probe = action.key().probes();
    if (probe) {
      remember(need);
    }
    if (result instanceof AgentResult.Ok && (probe || action.operation().equals("start"))) {
      withdraw(need.resource());
    }
    // An OCF script reports missing software in its probe, and a second call would be expensive.
    if (probe
        && result instanceof AgentResult.NotRunning
        && !need.agent().standard().equals("ocf")) {
      var _ =
          CompletableFuture.runAsync(() -> check(need), threads)
              .orTimeout(PROBE_DELAY.toMillis(), TimeUnit.MILLISECONDS)
              .whenComplete((_, _) -> report.run());
    } else {
      report.run();
    }
  }

  /** Uses the findings of a preview, as far as they are about the active configuration. */
  synchronized void previewed(NodeNeeds asked, List<Lack> lacks) {
    Map<ResourceId, Lack> found = new TreeMap<>();
    lacks.forEach(lack -> found.put(lack.resource(), lack));
    for (Need need : asked.needs()) {
      Lack lack = found.get(need.resource());
      if (lack != null) {
        publish(need, Optional.of(lack));
      } else if (reported.contains(need.resource()) && isCurrent(need)) {
        checkSoon(need.resource());
      }
    }
  }

  /** Validates the reported resources again. */
  void recheck() {
    for (Need need : unmet()) {
      check(need);
    }
  }

  /** Follows a new configuration. A changed resource is not probed again, so it is checked here. */
  synchronized void use(Definitions definitions) {
    Map<ResourceId, Primitive> before = new TreeMap<>(defined);
    defined.clear();
    definitions.primitives().forEach(primitive -> defined.put(primitive.id(), primitive));
    mounts = ClusterMounts.of(definitions);
    before.forEach(this::follow);
    List.copyOf(reported).forEach(this::checkSoon);
  }

  private void follow(ResourceId id, Primitive old) {
    Primitive now = defined.get(id);
    if (now != null
        && now.agent().equals(old.agent())
        && now.parameters().equals(old.parameters())) {
      return;
    }
    withdraw(id);
    Need need = needs.remove(id);
    // With rules or inherited parameters, only the next probe shows the values for this node.
    if (need != null
        && now != null
        && need.parameters().equals(AttributeSet.withoutRule(old.parameters()))
        && now.parameters().stream().allMatch(set -> set.rule().isEmpty())) {
      var parameters = new TreeMap<>(AttributeSet.withoutRule(now.parameters()));
      needs.put(id, new Need(id, now.agent(), parameters, need.environment()));
      checkSoon(id);
    }
  }

  private void checkSoon(ResourceId id) {
    Need need = needs.get(id);
    if (need != null) {
      threads.execute(() -> check(need));
    }
  }

  private void check(Need need) {
    try {
      AgentResult result = validator.validate(need);
      if (result instanceof AgentResult.Ok || result instanceof AgentResult.Failed) {
        publish(need, Validations.lack(need, result));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void publish(Need need, Optional<Lack> lack) {
    if (!isCurrent(need)) {
      return;
    }
    Optional<String> why =
        lack.filter(found -> found.prevents() && !mounts.provide(found))
            .map(found -> found.text().substring(0, Math.min(found.text().length(), MAX_LENGTH)));
    if (why.isEmpty()) {
      withdraw(need.resource());
    } else if (reported.size() < MAX_REPORTS && reported.add(need.resource())) {
      loop.accept(new CoreEvent.AttributeSet(CannotRun.attribute(need.resource()), why));
    }
  }

  private synchronized void withdraw(ResourceId id) {
    if (reported.remove(id)) {
      loop.accept(new CoreEvent.AttributeSet(CannotRun.attribute(id), Optional.empty()));
    }
  }

  private synchronized void remember(Need need) {
    needs.put(need.resource(), need);
  }

  private synchronized List<Need> unmet() {
    return reported.stream().flatMap(id -> Optional.ofNullable(needs.get(id)).stream()).toList();
  }

  private boolean isCurrent(Need need) {
    Need known = needs.get(need.resource());
    return known != null
        && known.agent().equals(need.agent())
        && known.parameters().equals(need.parameters());
  }
}

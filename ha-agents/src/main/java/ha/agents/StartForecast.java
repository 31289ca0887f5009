package ha.agents;

import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Term;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.PromotionScore;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What agents say of a node after starts that went well. */
public final class StartForecast {
  /** Told to the instances of promotable clones only. */
  private static final String PROMOTABLE = "OCF_RESKEY_CRM_meta_promoted_max";

  private final Supplier<Agents> agents;

  public StartForecast(Agents agents) {
    this(() -> agents);
  }

  private StartForecast(Supplier<Agents> agents) {
    this.agents = agents;
  }

  /** Looked for once, and only where something is to start. */
  private static final class Usual {
    static final Agents AGENTS = AgentsCatalog.usual();
  }

  /** Of the agents on the class path and in the usual directory of plugins. */
  public static StartForecast usual() {
    return new StartForecast(() -> Usual.AGENTS);
  }

  /**
   * Attributes of the node after this start. An instance of a promotable clone can be promoted,
   * also where nothing is known of its agent.
   */
  public SortedMap<String, String> attributes(PlannedAction.Operation start) {
    SortedMap<String, String> told = new TreeMap<>();
    try {
      agents.get().find(start.agent()).ifPresent(agent -> agent.forecast(call(start, told)));
    } catch (IllegalArgumentException e) {
      // With such parameters the agent would refuse to start, which 'hactl check' says.
      told.clear();
    }
    if (start.environment().containsKey(PROMOTABLE)) {
      told.putIfAbsent(PromotionScore.attribute(start.resource()), "1");
    }
    return told;
  }

  private AgentCall call(PlannedAction.Operation start, SortedMap<String, String> told) {
    AgentSettings settings = agents.get().settings();
    return new AgentCall(
        start.resource(),
        start.agent(),
        Operation.START,
        Duration.ZERO,
        start.parameters(),
        start.environment(),
        start.timeout(),
        settings.clock().now().plus(start.timeout()),
        Term.NONE,
        start.node(),
        Optional.empty(),
        Optional.empty(),
        new ToldAttributes(told),
        settings.commands(),
        settings.clock());
  }

  /** Keeps what it is told. */
  private record ToldAttributes(SortedMap<String, String> told) implements AttributeSink {
    @Override
    public void set(String name, Optional<String> value) {
      value.ifPresent(v -> told.put(name, v));
    }

    @Override
    public void promotionScore(ResourceId resource, Optional<Score> score) {
      set(PromotionScore.attribute(resource), score.map(Score::toString));
    }
  }
}

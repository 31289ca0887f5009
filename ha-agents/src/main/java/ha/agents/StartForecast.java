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

/** Predicts the node attributes that agents set after a successful start. */
public final class StartForecast {
  /** This variable is set only for instances of promotable clones. */
  private static final String PROMOTABLE = "OCF_RESKEY_CRM_meta_promoted_max";

  private final Supplier<Agents> agents;

  public StartForecast(Agents agents) {
    this(() -> agents);
  }

  private StartForecast(Supplier<Agents> agents) {
    this.agents = agents;
  }

  /** Discovers the agents lazily, when the first start is predicted. */
  private static final class Usual {
    static final Agents AGENTS = AgentsCatalog.usual();
  }

  /** Uses the agents on the class path and in the default plugin directory. */
  public static StartForecast usual() {
    return new StartForecast(() -> Usual.AGENTS);
  }

  /**
   * The node attributes after this start. An instance of a promotable clone gets a promotion score
   * even if its agent is unknown.
   */
  public SortedMap<String, String> attributes(PlannedAction.Operation start) {
    SortedMap<String, String> told = new TreeMap<>();
    try {
      agents.get().find(start.agent()).ifPresent(agent -> agent.forecast(call(start, told)));
    } catch (IllegalArgumentException e) {
      // The parameters are invalid, so the start would fail. 'hactl check' reports that.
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

  /** Collects the attributes in a map. */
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

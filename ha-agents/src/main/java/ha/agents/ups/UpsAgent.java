package ha.agents.ups;

import ha.agents.ActiveMark;
import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.ClusterPicture;
import ha.agents.ClusterView;
import ha.agents.ResourceAgent;
import ha.agents.ups.UpsReading.PowerSource;
import ha.agents.ups.UpsState.LoadAction;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Publishes the state of a UPS as node attributes. An unreadable UPS fails no operation, so it
 * cannot cause a recovery or fencing.
 */
public final class UpsAgent implements ResourceAgent {
  private static final Duration MAX_QUERY_TIME = Duration.ofSeconds(3);
  private static final String POWER = "-power";
  private static final String CHARGE = "-charge";
  private static final String RUNTIME = "-runtime";
  private static final String ACTION = "-action";

  /** Stores the state. Like the monotonic clock, it survives a daemon restart but not a reboot. */
  private final ActiveMark mark;

  private final ClusterView cluster;

  public UpsAgent(AgentSettings settings) {
    this.mark = new ActiveMark(settings, "ups");
    this.cluster = settings.cluster();
  }

  @Override
  public AgentDescription describe() {
    return UpsParameters.METADATA;
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    // "Degraded" counts as success only for a monitor.
    AgentResult result = poll(call);
    return result instanceof AgentResult.Ok ? AgentResult.OK : result;
  }

  @Override
  public AgentResult stop(AgentCall call) {
    if (mark.isSet(call)) {
      for (String suffix : List.of(ACTION, POWER, CHARGE, RUNTIME)) {
        call.attributes().set(call.parameter("prefix").orElse("ups") + suffix, Optional.empty());
      }
    }
    return mark.clear(call);
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    if (!mark.isSet(call)) {
      return AgentResult.NOT_RUNNING;
    }
    return call.parameter("ups").isEmpty() ? AgentResult.OK : poll(call);
  }

  @Override
  public AgentResult reload(AgentCall call) throws InterruptedException {
    return start(call);
  }

  @Override
  public AgentResult validate(AgentCall call) {
    UpsParameters.of(call);
    return AgentResult.OK;
  }

  @Override
  public void forecast(AgentCall call) {
    String prefix = UpsParameters.of(call).prefix();
    call.attributes().set(prefix + POWER, value(PowerSource.MAINS));
    call.attributes().set(prefix + CHARGE, Optional.of("100"));
    call.attributes().set(prefix + ACTION, value(LoadAction.RUN));
  }

  private AgentResult poll(AgentCall call) throws InterruptedException {
    UpsParameters parameters = UpsParameters.of(call);
    String prefix = parameters.prefix();
    UpsReading reading = parameters.client().read(call.share(4, MAX_QUERY_TIME));
    UpsState state = nextState(call, parameters, reading);
    AgentResult saved = mark.set(call, Json.text(state));
    if (!(saved instanceof AgentResult.Ok)) {
      return saved;
    }
    // The daemon ignores values that have not changed.
    call.attributes().set(prefix + POWER, value(reading.source()));
    call.attributes().set(prefix + CHARGE, state.charge().map(String::valueOf));
    call.attributes().set(prefix + RUNTIME, state.runtimeSeconds().map(String::valueOf));
    call.attributes().set(prefix + ACTION, value(state.action()));
    if (reading.source() == PowerSource.UNKNOWN) {
      return new AgentResult.Ok(
          true,
          "cannot read the UPS: %s; check it with: upsc %s"
              .formatted(reading.error(), parameters.client()));
    }
    return state.action() == LoadAction.RUN
        ? AgentResult.OK
        : new AgentResult.Ok(true, "UPS " + parameters.client() + " is on battery or recharging");
  }

  private UpsState nextState(AgentCall call, UpsParameters parameters, UpsReading reading) {
    MonoTime now = call.clock().now();
    Optional<UpsState> old = storedState(call);
    if (old.isEmpty()) {
      return parameters.policy().first(reading, now);
    }
    // Without a leader, the other nodes cannot be queried, so a hold continues.
    boolean peerOutage =
        reading.source() != PowerSource.MAINS
            && cluster
                .picture()
                .map(picture ->
                    picture.nodes().keySet().stream()
                        .filter(node -> !node.equals(call.node()))
                        .anyMatch(node -> reportsOutage(picture, node, parameters.prefix())))
                .orElse(old.get().action() == LoadAction.HOLD);
    return parameters.policy().next(old.get(), reading, peerOutage, now);
  }

  /** A hold without a reading is ignored, or two such nodes would keep each other on hold. */
  private static boolean reportsOutage(ClusterPicture picture, NodeName node, String prefix) {
    Optional<String> action = picture.attribute(node, prefix + ACTION);
    return action.equals(value(LoadAction.STOP))
        || (action.equals(value(LoadAction.HOLD))
            && !picture.attribute(node, prefix + POWER).equals(value(PowerSource.UNKNOWN)));
  }

  private Optional<UpsState> storedState(AgentCall call) {
    try {
      return mark.note(call).map(text -> Json.read(text, UpsState.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // Starting over is safe, because the first state stops nothing.
    }
  }

  private static Optional<String> value(Enum<?> constant) {
    return Optional.of(constant.name().toLowerCase(Locale.ROOT));
  }
}

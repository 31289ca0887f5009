package ha.core.controller;

import ha.agents.executor.OperationRequest;
import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.CoreEffect.RunAgent;
import ha.core.controller.event.CoreEffect.SendController;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.state.NodeReport;
import ha.core.controller.state.Now;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.AgreementEvent.Append;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.json.JsonText;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One controller, driven by hand, with a plan that the test writes. */
public final class Stage {
  final List<ControllerEffect> all = new ArrayList<>();
  final NodeName self;
  public Plan plan = Plan.EMPTY;
  public int decisions;
  boolean mayAct = true;
  Set<NodeName> restarting = Set.of();
  boolean commits = true;

  /** If true, plans are delayed until {@link #answer}. */
  boolean thinks;

  private final List<ControllerEffect.Decide> asked = new ArrayList<>();
  private final Controller controller;
  private final Decider decider;
  private MonoTime mono = new MonoTime(1_000_000_000L);
  private Instant wall = Samples.EPOCH;
  private Term term = Term.NONE;
  private long index;

  public Stage(NodeName self, String yaml) {
    this(self, yaml, null);
  }

  /** With {@code decider}, or with the test's own {@link #plan} if there is none. */
  public Stage(NodeName self, String yaml, @Nullable Decider decider) {
    this.self = self;
    this.decider =
        (definitions, snapshot, at) -> {
          decisions++;
          return decider == null ? plan : decider.decide(definitions, snapshot, at);
        };
    this.controller =
        new Controller(self, new Incarnation(1), ClusterRecord.EMPTY, Samples::read, now());
    commit(new LedgerEntry.DefinitionsApplied(wall, yaml, "test", ""));
  }

  Now now() {
    return new Now(mono, wall, mayAct, false, restarting, false, List.of());
  }

  public Controller controller() {
    return controller;
  }

  public Term term() {
    return term;
  }

  /** Processes an event. Plans and commits are immediate, unless the test delays them. */
  public List<ControllerEffect> step(ControllerEvent event) {
    List<ControllerEffect> effects = new ArrayList<>(controller.step(event, now()));
    all.addAll(effects);
    for (ControllerEffect effect : List.copyOf(effects)) {
      if (effect instanceof ControllerEffect.ForAgreement(Append append) && commits) {
        effects.addAll(committed(append));
      }
      if (effect instanceof ControllerEffect.Decide decide) {
        asked.add(decide);
      }
    }
    if (!thinks) {
      effects.addAll(answer());
    }
    return effects;
  }

  public List<ControllerEffect> step(AgreementEffect.Notification news) {
    return step(new ControllerEvent.Agreed(news));
  }

  List<ControllerEffect> committed(Append append) {
    List<ControllerEffect> effects = new ArrayList<>();
    append.entries().forEach(entry -> effects.addAll(commit(entry)));
    effects.addAll(step(new ControllerEvent.AppendEnded(append.token())));
    return effects;
  }

  public List<ControllerEffect> commit(LedgerEntry entry) {
    return step(new AgreementEffect.Committed(++index, term, entry));
  }

  /** Makes this node the leader of a new term. The other members have empty reports. */
  public List<ControllerEffect> lead(NodeName... members) {
    term = term.next();
    TreeMap<NodeName, AgreementEffect.Member> all = new TreeMap<>();
    TreeMap<NodeName, Incarnation> incarnations = new TreeMap<>();
    Stream.of(members)
        .forEach(m -> {
          NodeReport report = m.equals(self) ? controller.report() : NodeReport.EMPTY;
          all.put(m, new AgreementEffect.Member(new Incarnation(1), JsonText.of(report)));
          incarnations.put(m, new Incarnation(1));
        });
    commit(new LedgerEntry.TermBegan(wall, term, self, incarnations));
    return step(new AgreementEffect.Leading(term, all));
  }

  List<ControllerEffect> follow(NodeName leader) {
    term = term.next();
    return step(new AgreementEffect.Following(term, leader, Collections.emptySortedMap()));
  }

  public List<ControllerEffect> hear(NodeName from, ControllerMessage message) {
    return step(new CoreEvent.MessageReceived(from, message));
  }

  /** Advances the clocks and sends a tick. */
  List<ControllerEffect> pass(Duration time) {
    mono = mono.plus(time);
    wall = wall.plus(time);
    return step(new CoreEvent.Tick());
  }

  /** The system clock is set; the monotonic clock is unaffected. */
  List<ControllerEffect> setClock(Duration by) {
    wall = wall.plus(by);
    return step(new CoreEvent.Tick());
  }

  /** Delivers the requested plans. */
  List<ControllerEffect> answer() {
    List<ControllerEffect> effects = new ArrayList<>();
    List<ControllerEffect.Decide> now = List.copyOf(asked);
    asked.clear();
    for (ControllerEffect.Decide decide : now) {
      PreparedPlan prepared = decide.answer(decider);
      effects.addAll(step(new CoreEvent.Decided(decide.number(), prepared)));
    }
    return effects;
  }

  boolean isAsked() {
    return !asked.isEmpty();
  }

  static <T extends ControllerEffect> List<T> of(Class<T> type, List<ControllerEffect> effects) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  static <T extends AgreementEvent> List<T> forAgreement(
      Class<T> type, List<ControllerEffect> effects) {
    return of(ControllerEffect.ForAgreement.class, effects).stream()
        .map(ControllerEffect.ForAgreement::event)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  public static List<OperationRequest> runs(List<ControllerEffect> effects) {
    return of(RunAgent.class, effects).stream().map(RunAgent::request).toList();
  }

  /** The commands that are sent to other nodes. */
  static List<ControllerMessage.RunOperation> orders(List<ControllerEffect> effects) {
    return messages(ControllerMessage.RunOperation.class, effects);
  }

  static <T extends ControllerMessage> List<T> messages(
      Class<T> type, List<ControllerEffect> effects) {
    return of(SendController.class, effects).stream()
        .map(SendController::message)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  static List<LedgerEntry> entries(List<ControllerEffect> effects) {
    return forAgreement(Append.class, effects).stream().flatMap(a -> a.entries().stream()).toList();
  }
}

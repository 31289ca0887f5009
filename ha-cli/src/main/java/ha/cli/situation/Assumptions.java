package ha.cli.situation;

import ha.agents.StartForecast;
import ha.cli.situation.SituationFacts.Origin;
import ha.model.plan.Plan;
import ha.model.snapshot.PromotionScore;
import ha.model.snapshot.Snapshot;
import ha.policy.whatif.Injection;
import ha.policy.whatif.LookAhead;
import ha.policy.whatif.UnsetAttributes;
import ha.policy.whatif.WhatIf;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/**
 * Fills in unknown state with optimistic assumptions, and lists them. With only a configuration, no
 * resource is running. If events are simulated, all resources ran normally before them.
 */
final class Assumptions {
  private final SituationFacts facts;
  private final LookAhead ahead;
  private final List<String> assumed = new ArrayList<>();
  private final List<String> options = new ArrayList<>();

  Assumptions(SituationFacts facts) {
    this.facts = facts;
    this.ahead = new LookAhead(facts.definitions(), facts.at(), StartForecast.usual()::attributes);
  }

  SimulatedPlan with(List<Injection> injections) {
    Snapshot before = facts.snapshot();
    if (facts.origin() == Origin.DEFINITIONS) {
      before = facts.imagined(before, injections.stream().filter(Assumptions::saysMore).toList());
      boolean happens = !facts.imagined(before, injections).equals(before);
      before = happens ? ranWell(before, injections) : before;
      assumed.add(happens ? "all resources were running normally" : "no resource is running yet");
      ofTickets();
    }
    SituationFacts then = facts.with(facts.imagined(before, injections));
    Plan plan = ahead.plan(then.snapshot());
    ofAgents();
    return new SimulatedPlan(then, plan, sentences(then.snapshot()));
  }

  /** The settled state. A resource with a simulated monitor failure must run on that node. */
  private Snapshot ranWell(Snapshot start, List<Injection> injections) {
    List<Injection> there = new ArrayList<>();
    for (Injection injection : injections) {
      if (injection instanceof Injection.Result failed && failed.operation().equals("monitor")) {
        there.add(new Injection.RunsHere(failed.resource(), failed.node()));
      }
    }
    return facts.imagined(ahead.settled(start), there);
  }

  /** True if the injection describes a permanent condition rather than an event. */
  private static boolean saysMore(Injection injection) {
    return injection instanceof Injection.Attribute || injection instanceof Injection.Suitable;
  }

  private void ofTickets() {
    SortedSet<String> tickets = WhatIf.tickets(facts.definitions());
    if (!tickets.isEmpty()) {
      assumed.add("this site has the tickets " + String.join(", ", tickets));
      options.add("--ticket");
    }
  }

  private void ofAgents() {
    List<String> promoted = new ArrayList<>();
    List<String> attributes = new ArrayList<>();
    String prefix = PromotionScore.PREFIXES.getLast();
    ahead
        .assumed()
        .forEach((name, values) -> {
          if (name.startsWith(prefix)) {
            promoted.add(name.substring(prefix.length()));
          } else {
            attributes.add(name + "=" + String.join("/", values));
          }
        });
    if (!promoted.isEmpty()) {
      assumed.add(String.join(", ", promoted) + " can be promoted on any node");
      options.add("--score");
    }
    if (!attributes.isEmpty()) {
      assumed.add("agents set " + String.join(", ", attributes));
      options.add("--attribute");
    }
  }

  private List<String> sentences(Snapshot snapshot) {
    List<String> sentences = new ArrayList<>();
    if (!assumed.isEmpty()) {
      String otherwise =
          options.isEmpty() ? "" : " (override with " + String.join(", ", options) + ")";
      sentences.add("assumed: " + String.join("; ", assumed) + otherwise);
    }
    SortedSet<String> unset = UnsetAttributes.of(facts.definitions(), snapshot);
    unset.removeAll(ahead.assumed().keySet());
    if (facts.origin() == Origin.DEFINITIONS && !unset.isEmpty()) {
      sentences.add(
          "unknown attributes, assumed to be unset: "
              + String.join(", ", unset)
              + " (set them with --attribute)");
    }
    return sentences;
  }
}

package ha.cli.situation;

import ha.api.ApiError;
import ha.api.ClusterSituation;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.model.snapshot.Snapshot;
import ha.policy.whatif.Injection;
import ha.policy.whatif.UnknownName;
import ha.policy.whatif.WhatIf;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The input of a simulation.
 *
 * @param name the file name without its extension, or the cluster name
 * @param at the simulated time (UTC)
 * @param revision the configuration revision, or 0 if there is none
 * @param witnesses the witness nodes, which {@code definitions} omits
 * @param origin determines which assumptions are needed
 * @param notes warnings about the file
 */
public record SituationFacts(
    String name,
    Definitions definitions,
    Snapshot snapshot,
    Instant at,
    long revision,
    Set<NodeName> witnesses,
    Origin origin,
    List<String> notes) {
  public SituationFacts {
    notes = List.copyOf(notes);
  }

  /** The source of the input. */
  public enum Origin {
    /** Only a configuration, of a cluster that has not started yet. */
    DEFINITIONS,
    /** The live or saved state of one of our clusters. */
    CLUSTER,
    /** A Pacemaker CIB. As in Pacemaker, only the file is used, without assumptions. */
    PACEMAKER
  }

  /** Converts the daemon's representation. */
  static SituationFacts of(String name, ClusterSituation situation, Optional<Instant> date) {
    return new SituationFacts(
        name,
        situation.definitions(),
        situation.snapshot(),
        date.orElse(situation.at()),
        situation.revision(),
        Set.of(),
        Origin.CLUSTER,
        List.of());
  }

  /** Converts to the daemon's representation. */
  public ClusterSituation situation() {
    return new ClusterSituation(at, revision, definitions, snapshot);
  }

  SituationFacts with(Snapshot other) {
    return new SituationFacts(name, definitions, other, at, revision, witnesses, origin, notes);
  }

  /**
   * Applies simulated events to a snapshot.
   *
   * @throws CommandFailure if an event refers to an unknown name
   */
  Snapshot imagined(Snapshot before, List<Injection> injections) {
    WhatIf.Outcome imagined = WhatIf.apply(definitions, before, at, injections);
    if (!imagined.unknown().isEmpty()) {
      UnknownName unknown = imagined.unknown().getFirst();
      throw new CommandFailure(
          ApiError.of(RequestError.NO_SUCH_NAME, sentence(unknown), Fix.advice("correct the name"))
              .at(name, ""));
    }
    return imagined.snapshot();
  }

  private static String sentence(UnknownName unknown) {

    String hint =
        unknown.known().isEmpty()
            ? "none is configured"
            : Phrases.perhaps(
                unknown.name(),
                unknown.known(),
                "expected one of " + String.join(", ", unknown.known()));
    return "there is no " + unknown.kind() + " '" + unknown.name() + "'; " + hint;
  }
}

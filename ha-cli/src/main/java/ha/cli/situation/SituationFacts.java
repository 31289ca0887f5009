package ha.cli.situation;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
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
 * What a decision can be made from.
 *
 * @param name what the situation is called: a file's name without its ending, or the cluster's
 * @param at moment as of which to decide (UTC)
 * @param revision of the definitions; 0 where there are no revisions
 * @param witnesses nodes that only vote, of which the definitions here say nothing
 * @param origin whether more has to be assumed than it says
 * @param notes about the file, worth a look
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

  /** Where a situation comes from. */
  public enum Origin {
    /** Definitions alone, of a cluster that is still to be started. */
    DEFINITIONS,
    /** A cluster of ours. */
    CLUSTER,
    /** One of Pacemaker's; decided as that would, from what its file says and nothing more. */
    PACEMAKER
  }

  /** As the daemon has them. */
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

  /** As the daemon would give them. */
  public ClusterSituation situation() {
    return new ClusterSituation(at, revision, definitions, snapshot);
  }

  /** The same with another snapshot. */
  SituationFacts with(Snapshot other) {
    return new SituationFacts(name, definitions, other, at, revision, witnesses, origin, notes);
  }

  /**
   * A snapshot with something imagined.
   *
   * @throws CommandFailure if that speaks of something that is not there
   */
  Snapshot imagined(Snapshot before, List<Injection> injections) {
    WhatIf.Outcome imagined = WhatIf.apply(definitions, before, at, injections);
    if (!imagined.unknown().isEmpty()) {
      UnknownName unknown = imagined.unknown().getFirst();
      throw new CommandFailure(
          ApiError.of(
                  Kind.NOT_FOUND,
                  RequestError.NO_SUCH_NAME,
                  sentence(unknown),
                  Fix.advice("correct the name"))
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

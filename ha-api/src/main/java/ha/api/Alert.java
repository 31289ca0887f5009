package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AlertKind;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One thing that somebody is told.
 *
 * @param id the same on every node and at every attempt
 * @param about the same for what begins and for what says that it is over
 * @param over what was wrong is not any more
 * @param at when this was found (UTC)
 * @param since when it began (UTC)
 * @param text one sentence
 * @param next what the cluster does about it by itself, or empty
 * @param remedy what helps, or empty
 * @param details for programs, named as Pacemaker's variables are after {@code CRM_alert_}
 */
public record Alert(
    Serial id,
    AlertKind kind,
    String about,
    boolean over,
    Instant at,
    Instant since,
    Optional<NodeName> node,
    Optional<ResourceId> resource,
    String text,
    String next,
    String remedy,
    SortedMap<String, String> details) {
  public Alert {
    details = FixedMap.copyOf(details);
  }

  /** Whether it is of something that lasts, and not of something that happened. */
  public boolean ofProblem() {
    return kind == AlertKind.ERROR || kind == AlertKind.WARNING;
  }

  /** Says that this is over. */
  public Alert ended(Serial other, Instant when) {
    return new Alert(other, kind, about, true, when, since, node, resource, text, "", "", details);
  }

  /**
   * Tells an alert from all others.
   *
   * @param source a term of the ledger, or a life of a daemon
   * @param number greater for each later one of its source
   */
  public record Serial(String source, long number) {}
}

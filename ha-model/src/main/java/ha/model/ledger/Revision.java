package ha.model.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.definition.Definitions;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * An applied version of the configuration, numbered from 1.
 *
 * @param newDefaults true if the {@link NewDefault}s apply. False if a new cluster gets them as
 *     soon as all nodes know their format. Absent until an upgraded cluster has confirmed them.
 */
public record Revision(
    long number,
    Instant at,
    String yaml,
    String author,
    String reason,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> newDefaults) {
  public Revision(long number, Instant at, String yaml, String author, String reason) {
    this(number, at, yaml, author, reason, Optional.empty());
  }

  public boolean hasNewDefaults() {
    return newDefaults.orElse(false);
  }

  /** The meaning that a configuration has in a cluster with this revision. */
  public Definitions withItsDefaults(Definitions read) {
    return hasNewDefaults() ? read : NewDefault.turnedOffIn(read);
  }

  /** The configuration that the cluster obeys. {@code reader} parses a text. */
  public Optional<Definitions> definitions(Function<String, Optional<Definitions>> reader) {
    return reader.apply(yaml).map(this::withItsDefaults);
  }

  /** The pseudo file name of a revision. Applying a text under this name is a rollback. */
  public static String label(long number) {
    return "revision " + number;
  }
}

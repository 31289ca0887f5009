package ha.core.blackbox;

import ha.model.Incarnation;
import ha.model.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The black box's record of the previous daemon. Members share it as a node attribute.
 *
 * @param life the previous daemon's last incarnation
 * @param lastSign the time of its last entry, by that node's clock
 * @param sameBoot true if the host has not rebooted since
 * @param notes its last entries without heartbeats, oldest first
 * @param fatalOrder a power-off to an unproven device, during which this node lost power
 */
public record FormerEnd(
    Incarnation life,
    Instant lastSign,
    boolean sameBoot,
    Instant nextBegan,
    List<Note> notes,
    Optional<Note> fatalOrder) {
  public static final String ATTRIBUTE = "#former-end";

  private static final int NOTES = 8;

  /** A device that has not cut the power by then did not cause the end. */
  private static final Duration LONGEST_LATENCY = Duration.ofSeconds(30);

  public FormerEnd {
    notes = List.copyOf(notes);
  }

  /** An end that did not follow a power-off. */
  public FormerEnd(
      Incarnation life, Instant lastSign, boolean sameBoot, Instant nextBegan, List<Note> notes) {
    this(life, lastSign, sameBoot, nextBegan, notes, Optional.empty());
  }

  /** Summarizes the entries of the most recent daemon run. */
  public static Optional<FormerEnd> of(List<Note> all, String boot, String init, Instant now) {
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Note last = all.getLast();
    List<Note> lines = new ArrayList<>();
    for (Note note : all) {
      if (note.kind() == Note.Kind.BEGAN) {
        lines.clear();
      }
      if (note.kind() != Note.Kind.BEAT) {
        lines.add(note);
      }
    }
    Optional<Note> fatal =
        openOrder(lines)
            .filter(n -> last.at().isBefore(n.at().plus(LONGEST_LATENCY)))
            .filter(n -> !n.boot().equals(boot) || !n.order().orElseThrow().init().equals(init));
    // The open order has these facts.
    lines.removeIf(
        n -> n.kind() == Note.Kind.POWER_OFF_BEGINS || n.kind() == Note.Kind.POWER_OFF_ENDED);
    int drop = Math.max(0, lines.size() - NOTES);
    return Optional.of(
        new FormerEnd(
            last.life(),
            last.at(),
            last.boot().equals(boot) && fatal.isEmpty(),
            now,
            lines.subList(drop, lines.size()),
            fatal));
  }

  /** The newest unfinished power-off to an unproven device, unless the exit has another cause. */
  private static Optional<Note> openOrder(List<Note> lines) {
    List<Note> open = new ArrayList<>();
    boolean starved = false;
    for (Note note : lines) {
      switch (note.kind()) {
        case POWER_OFF_BEGINS -> note.order().ifPresent(_ -> open.add(note));
        case POWER_OFF_ENDED -> open.removeIf(order -> order.text().equals(note.text()));
        case ENDED, BROKE -> open.clear();
        case WATCHDOG_STARVED -> starved = true;
        case WATCHDOG_SPARED -> starved = false;
        case Note.Kind _ -> {}
      }
    }
    return starved ? Optional.empty() : open.reversed().stream().findFirst();
  }

  /** The newest line of a kind. */
  public Optional<Note> newest(Note.Kind kind) {
    return notes.reversed().stream().filter(n -> n.kind() == kind).findFirst();
  }

  /** Value of the attribute. */
  public String write() {
    return Json.text(this);
  }

  /** Parses the attribute value. Empty if it is malformed. */
  public static Optional<FormerEnd> read(String value) {
    try {
      return Optional.of(Json.read(value, FormerEnd.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}

package ha.simulation.world;

import ha.core.blackbox.FormerEnd;
import ha.core.blackbox.Note;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.model.Incarnation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A machine's black box; it keeps the last line only. */
final class SimulatedBlackBox {
  private Optional<Note> last = Optional.empty();

  void write(CoreEffect.BlackBoxNote line, Incarnation incarnation, Instant at) {
    last = Optional.of(new Note(1, at, incarnation, "", line.kind(), line.text()));
  }

  /** The event with which a new daemon reports how its predecessor ended. */
  Optional<CoreEvent> open(Instant now) {
    Optional<Note> former = last;
    last = Optional.empty();
    return former
        .map(note -> new FormerEnd(note.life(), note.at(), false, now, List.of(note)))
        .map(end -> new CoreEvent.AttributeSet(FormerEnd.ATTRIBUTE, Optional.of(end.write())));
  }
}

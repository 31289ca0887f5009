package ha.simulation.world;

import ha.daemon.blackbox.FormerEnd;
import ha.daemon.blackbox.Note;
import ha.daemon.controller.event.CoreEffect;
import ha.daemon.controller.event.CoreEvent;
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

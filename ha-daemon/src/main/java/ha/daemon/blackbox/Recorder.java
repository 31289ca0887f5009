package ha.daemon.blackbox;

import ha.core.blackbox.Note;

/** Adds entries to the black box. Thread-safe and non-blocking. */
@FunctionalInterface
public interface Recorder {
  void note(Note.Kind kind, String text);
}

package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects notes without duplicates. */
final class Notes {
  private static final Comparator<ImportNote> ORDER =
      Comparator.comparing(ImportNote::kind)
          .thenComparing(note -> note.position().file())
          .thenComparingInt(note -> note.position().line())
          .thenComparingInt(note -> note.position().column());

  private final Set<ImportNote> all = new LinkedHashSet<>();

  void toDo(SourcePosition position, String text, String advice) {
    all.add(new ImportNote(ImportNote.Kind.TO_DO, position, text, advice));
  }

  void leftOut(SourcePosition position, String text, String advice) {
    all.add(new ImportNote(ImportNote.Kind.LEFT_OUT, position, text, advice));
  }

  void leftOut(SourcePosition position, String text) {
    leftOut(position, text, "");
  }

  void changed(SourcePosition position, String text, String advice) {
    all.add(new ImportNote(ImportNote.Kind.CHANGED, position, text, advice));
  }

  void suggest(SourcePosition position, String text, String advice) {
    all.add(new ImportNote(ImportNote.Kind.SUGGESTION, position, text, advice));
  }

  /** All notes, sorted by kind and then by position. */
  List<ImportNote> sorted() {
    List<ImportNote> sorted = new ArrayList<>(all);
    sorted.sort(ORDER);
    return sorted;
  }
}

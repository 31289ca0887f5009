package ha.pacemaker.importing;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Tracks every statement of the input. The reader adds each statement, and the importer marks those
 * that it handles. All others are reported, so an importer cannot drop one by forgetting it.
 */
final class InputStatements {
  private final Notes notes;
  private final Set<InputStatement> all = new LinkedHashSet<>();
  private final Set<InputStatement> handled = new HashSet<>();

  InputStatements(Notes notes) {
    this.notes = notes;
  }

  InputStatement add(InputStatement statement) {
    all.add(statement);
    return statement;
  }

  /** Marks a statement that is completely in the result, or that has a note of its own. */
  void handled(InputStatement statement) {
    handled.add(statement);
  }

  /** Marks a statement whose first argument is in the result, and reports any further ones. */
  void valueHandled(InputStatement statement) {
    handled(statement);
    List<String> words = statement.words();
    if (words.size() > 2) {
      notes.leftOut(statement.at(), statement.shown(), "only the first value is imported");
    }
  }

  void leftOut(InputStatement statement, String advice) {
    handled(statement);
    notes.leftOut(statement.at(), statement.shown(), advice);
  }

  void toDo(InputStatement statement, String problem, String advice) {
    handled(statement);
    notes.toDo(statement.at(), statement.shown() + ": " + problem, advice);
  }

  void changed(InputStatement statement, String change, String advice) {
    handled(statement);
    notes.changed(statement.at(), statement.shown() + ": " + change, advice);
  }

  /** Reports each statement that was not handled, with the advice for it. */
  void reportRest(Function<InputStatement, String> advice) {
    for (InputStatement statement : all) {
      if (!handled.contains(statement)) {
        leftOut(statement, advice.apply(statement));
      }
    }
  }
}

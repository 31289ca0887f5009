package ha.pacemaker.importing;

import ha.model.definition.Definitions;
import java.util.List;

/** An imported configuration that can be written as YAML, with the notes about the import. */
public record Imported(Definitions definitions, List<ImportNote> notes) {
  public Imported {
    notes = List.copyOf(notes);
  }
}

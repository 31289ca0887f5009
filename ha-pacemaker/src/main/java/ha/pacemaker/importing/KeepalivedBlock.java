package ha.pacemaker.importing;

import java.util.List;
import java.util.Optional;

/** A statement of {@code keepalived.conf} with the statements in the braces after it. */
record KeepalivedBlock(InputStatement statement, List<KeepalivedBlock> inside) {
  List<KeepalivedBlock> all(String keyword) {
    return inside.stream().filter(block -> block.statement.keyword().equals(keyword)).toList();
  }

  /** The statement that takes effect: a repeated keyword overrides the earlier ones. */
  Optional<InputStatement> last(String keyword) {
    return all(keyword).reversed().stream().map(KeepalivedBlock::statement).findFirst();
  }

  /** The statements in all blocks with this keyword. */
  List<InputStatement> entries(String keyword) {
    return all(keyword).stream()
        .flatMap(list -> list.inside.stream())
        .map(KeepalivedBlock::statement)
        .toList();
  }
}

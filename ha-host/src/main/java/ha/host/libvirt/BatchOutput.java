package ha.host.libvirt;

import ha.host.ToolQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The output of each query in a {@linkplain LibvirtDriver#batch batch}. */
public record BatchOutput(Map<List<String>, String> outputs) {
  public static final BatchOutput FAILED = new BatchOutput(Map.of());

  /**
   * Empty if the batch has failed. A single failed query cannot be told from one without output.
   */
  public <T> Optional<T> of(ToolQuery<T> query) {
    return Optional.ofNullable(outputs.get(query.words())).flatMap(query::tryRead);
  }

  public boolean hasOutput(ToolQuery<?> query) {
    return !outputs.getOrDefault(query.words(), "").isEmpty();
  }
}

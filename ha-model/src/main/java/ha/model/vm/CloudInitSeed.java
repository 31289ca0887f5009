package ha.model.vm;

import ha.model.FixedMap;
import java.util.SortedMap;

/**
 * The small read-only disk from which cloud-init configures a guest. Each node has its own copy.
 *
 * @param files their content, by name
 */
public record CloudInitSeed(String path, SortedMap<String, String> files) {
  public CloudInitSeed {
    files = FixedMap.copyOf(files);
  }
}

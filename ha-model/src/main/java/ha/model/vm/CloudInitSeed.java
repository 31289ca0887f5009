package ha.model.vm;

import ha.model.FixedMap;
import java.util.SortedMap;

/**
 * The small read-only disk from which cloud-init configures a guest. Each node has its own copy.
 *
 * @param files their content, by name
 */
public record CloudInitSeed(String path, SortedMap<String, String> files) {
  /** The name of a file that only a changed seed has. */
  public static final String REVISION = "revision";

  public CloudInitSeed {
    files = FixedMap.copyOf(files);
  }

  /** How often the files have changed. */
  public int revision() {
    return Integer.parseInt(files.getOrDefault(REVISION, "0"));
  }
}

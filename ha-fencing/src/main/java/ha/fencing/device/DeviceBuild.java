package ha.fencing.device;

import java.util.List;

/** The result of building a device from its configuration. */
public sealed interface DeviceBuild {
  /** A usable device, with warnings about valid but risky settings. */
  record Built(FenceDevice device, List<String> warnings) implements DeviceBuild {
    public Built {
      warnings = List.copyOf(warnings);
    }
  }

  /** The configuration is invalid. Each problem gives the location, the expectation and the fix. */
  record Rejected(List<String> problems) implements DeviceBuild {
    public Rejected {
      problems = List.copyOf(problems);
    }
  }
}

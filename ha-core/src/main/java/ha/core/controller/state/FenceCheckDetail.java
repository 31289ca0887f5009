package ha.core.controller.state;

import ha.fencing.device.Cause;

/**
 * Reads the detail of a fence check in its stored format, {@code CAUSE (sentence)}. Released
 * daemons read and write the same attribute, so the cause cannot have a field of its own.
 */
final class FenceCheckDetail {
  private FenceCheckDetail() {}

  static boolean hasCause(String detail, Cause cause) {
    return detail.startsWith(cause.name());
  }

  static String sentence(String detail) {
    return detail.replaceFirst("^[A-Z_]+ \\((.*)\\)$", "$1");
  }
}

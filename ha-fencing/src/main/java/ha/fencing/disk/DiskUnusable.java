package ha.fencing.disk;

import java.io.IOException;

/** The disk is missing, or its content or settings are invalid. The message is shown to users. */
public final class DiskUnusable extends IOException {
  private static final long serialVersionUID = 1;

  DiskUnusable(String message) {
    super(message);
  }
}

package ha.fencing.disk;

import java.io.IOException;

/** The disk is missing, or its content or settings are invalid. The message is shown to users. */
public final class UnusableDiskException extends IOException {
  private static final long serialVersionUID = 1;

  UnusableDiskException(String message) {
    super(message);
  }
}

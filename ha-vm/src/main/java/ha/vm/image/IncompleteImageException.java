package ha.vm.image;

import java.io.IOException;

/** An image lacks some of its data. The message starts with "it". */
public final class IncompleteImageException extends IOException {
  private static final long serialVersionUID = 1;

  public IncompleteImageException(String message) {
    super(message);
  }

  static IncompleteImageException truncated(String detail) {
    return new IncompleteImageException(
        "it is truncated: " + detail + "; copy or download it again");
  }

  static IncompleteImageException needsParent() {
    return new IncompleteImageException(
        "it has only the changes to a parent disk; merge the snapshots of the original VM, and"
            + " export it again");
  }

  static IncompleteImageException damaged() {
    return new IncompleteImageException("it has a damaged header or block table");
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}

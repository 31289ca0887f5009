package ha.model.event;

/** Parts that the texts of several events share. */
final class EventText {
  private EventText() {}

  static String because(String reason) {
    return reason.isEmpty() ? "" : ": " + reason;
  }
}

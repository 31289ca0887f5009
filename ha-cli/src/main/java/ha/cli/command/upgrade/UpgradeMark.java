package ha.cli.command.upgrade;

/**
 * Marks the maintenance mode that an upgrade has set, so that a later run can end it. The mark is
 * the start of the reason.
 */
final class UpgradeMark {
  static final String PREFIX = "hactl upgrade";

  private UpgradeMark() {}

  static boolean isIn(String reason) {
    return reason.startsWith(PREFIX);
  }
}

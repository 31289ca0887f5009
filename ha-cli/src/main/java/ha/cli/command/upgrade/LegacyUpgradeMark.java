package ha.cli.command.upgrade;

/**
 * Marks the maintenance mode that an upgrade has set, so that a later run can end it. The mark is
 * part of the reason, because the leader is still a released daemon, which stores no other field.
 */
final class LegacyUpgradeMark {
  static final String PREFIX = "hactl upgrade";

  private LegacyUpgradeMark() {}

  static boolean isIn(String reason) {
    return reason.startsWith(PREFIX);
  }
}

package ha.setup.preflight;

/** The units that systemd knows on this machine. */
public final class SystemdUnits {
  private SystemdUnits() {}

  /** True if the unit exists, or if systemd cannot be queried. */
  public static boolean known(String unit) {
    return known(FactSource.here(), unit);
  }

  static boolean known(FactSource source, String unit) {
    return source
        .says("systemctl", "show", "--property=LoadState", "--value", "--", unit)
        .filter(state -> state.strip().equals("not-found"))
        .isEmpty();
  }
}

package ha.fencing.ipmi.sim;

/** The power of a simulated server. Several threads call it, but power changes never overlap. */
public interface PowerSwitch {
  /** Cuts the power, and blocks until it is off. */
  void powerOff();

  /** Restores the power, and blocks until it is on. */
  void powerOn();

  /** Whether the power is on. Does not block. */
  boolean isOn();
}

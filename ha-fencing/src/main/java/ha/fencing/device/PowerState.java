package ha.fencing.device;

/** A node's power state as reported by a device. Never treat UNKNOWN as OFF. */
public enum PowerState {
  ON,
  OFF,
  UNKNOWN
}

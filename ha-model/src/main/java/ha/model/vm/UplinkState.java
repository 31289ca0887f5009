package ha.model.vm;

/** Whether a host interface that VMs use, usually a bridge, is connected to the outside. */
public enum UplinkState {
  UP,
  LOST,
  /** The interface has never had an uplink, or its state is unknown. */
  ABSENT
}

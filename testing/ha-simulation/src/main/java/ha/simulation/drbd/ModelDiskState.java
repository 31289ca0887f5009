package ha.simulation.drbd;

/** DRBD's state of a disk. */
enum ModelDiskState {
  DISKLESS("Diskless"),
  INCONSISTENT("Inconsistent"),
  OUTDATED("Outdated"),
  UNKNOWN("DUnknown"),
  CONSISTENT("Consistent"),
  UP_TO_DATE("UpToDate");

  final String text;

  ModelDiskState(String text) {
    this.text = text;
  }

  /** Whether a peer in this state needs no fencing, because DRBD would not promote it. */
  boolean isStale() {
    return this == INCONSISTENT || this == OUTDATED;
  }
}

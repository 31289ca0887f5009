package ha.model.ownership;

import ha.model.ResourceId;

/**
 * A disk whose writes the other servers do not get, so that its VM would fail over to old data.
 *
 * @param reason continues a sentence whose subject is the disk
 */
public record UnreplicatedDisk(ResourceId vm, String path, String reason) {
  /** Starts the name of the constraint that keeps the VM on its last server. */
  public static final String CONSTRAINT = "unreplicated-disk/";

  public static final String ADVICE =
      "put it on a volume, such as a disk from 'hactl vm disk add' or 'hactl vm create --image', or"
          + " on shared storage; to do without a failover, give the VM 'only-on' with one server";

  public String text() {
    return vm + " writes to " + path + ", which " + reason;
  }
}

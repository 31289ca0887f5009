package ha.api.job;

import ha.model.FixedMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A node's view of a Xen VM that has a handwritten definition.
 *
 * @param definition absent if the node cannot read it, or if it has a password
 * @param macAddresses those of the guest in the order of its interfaces; empty if it is not here
 * @param files the disks that are regular files, by path
 */
public record XenGuestFacts(
    Optional<String> definition, List<String> macAddresses, SortedMap<String, GuestFile> files) {

  public XenGuestFacts {
    macAddresses = List.copyOf(macAddresses);
    files = FixedMap.copyOf(files);
  }

  /** The definition is either in the cluster configuration, or in a file. */
  public record XenGuestQuery(String name, Optional<String> definition, Optional<String> file) {}

  /** A sparse file has fewer allocated bytes than its size. */
  public record GuestFile(long bytes, long allocatedBytes) {}
}

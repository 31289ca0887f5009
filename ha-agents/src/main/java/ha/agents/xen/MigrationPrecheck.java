package ha.agents.xen;

import ha.agents.Seen;
import ha.host.xen.Domain;
import ha.host.xen.XenInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the target before a migration touches the domain. The name and UUID must be unused there,
 * memory and disks must be available, and its hypervisor must not be older.
 */
record MigrationPrecheck(Hypervisor source, Hypervisor target, String host) {
  /** Empty if nothing prevents the migration. */
  List<String> problems(
      Domain domain, DomainIdentity identity, List<String> disks, boolean checkMemory)
      throws InterruptedException {
    Seen<List<Domain>> look = target.look();
    if (!(look instanceof Seen.Known(List<Domain> there))) {
      return List.of(host + " cannot be queried: " + look.problem().reason());
    }
    List<String> problems = new ArrayList<>(clashes(domain, identity, there));
    XenInfo info = target.info();
    if (checkMemory) {
      memory(domain, info).ifPresent(problems::add);
    }
    version(source.info(), info).ifPresent(problems::add);
    for (String disk : disks) {
      if (target.has(disk).filter(present -> !present).isPresent()) {
        problems.add("disk " + disk + " does not exist on " + host);
      }
    }
    return List.copyOf(problems);
  }

  private List<String> clashes(Domain domain, DomainIdentity identity, List<Domain> there) {
    List<String> found = new ArrayList<>();
    for (Domain other : there) {
      boolean sameUuid = domain.uuid().isPresent() && domain.uuid().equals(other.uuid());
      if (other.id() != 0 && (sameUuid || identity.isOurs(other))) {
        found.add((sameUuid ? "UUID" : "name") + " clash on " + host + ": " + other.sentence());
      }
    }
    identity.clash(there).ifPresent(c -> found.add(host + ": " + c));
    return found;
  }

  private Optional<String> memory(Domain domain, XenInfo info) {
    return info.freeMib()
        .filter(free -> free < domain.memoryMib())
        .map(free ->
            host
                + " has "
                + free
                + " MiB of memory free, and the domain needs "
                + domain.memoryMib()
                + " MiB");
  }

  /** Xen accepts migrations from older hypervisors, but not from newer ones. */
  private Optional<String> version(XenInfo ours, XenInfo theirs) {
    Optional<Long> here = ours.version();
    Optional<Long> there = theirs.version();
    return here.isPresent() && there.isPresent() && there.get() < here.get()
        ? Optional.of("the hypervisor on " + host + " is older than the one on this node")
        : Optional.empty();
  }
}

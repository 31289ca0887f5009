package ha.agents.xen;

import ha.host.xen.Domain;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Identifies the domain of a resource.
 *
 * @param uuid the configured UUID, which takes precedence over the name if present
 * @param met the UUIDs of our domains when they were last seen. {@code xl} generates a UUID if none
 *     is configured, and only the UUID identifies a domain that has lost its name.
 */
record DomainIdentity(String name, Optional<String> uuid, Set<String> met) {
  DomainIdentity {
    met = Set.copyOf(met);
  }

  /** The form that is stored in the run directory. */
  String line() {
    return name + uuid.map(u -> " " + u).orElse("");
  }

  static DomainIdentity ofLine(String line) {
    String[] words = line.split(" ", 2);
    return new DomainIdentity(
        words[0], words.length > 1 ? Optional.of(words[1]) : Optional.<String>empty(), Set.of());
  }

  /** A copy whose {@code met} has exactly the UUIDs of our domains in this list. */
  DomainIdentity meeting(List<Domain> domains) {
    return new DomainIdentity(
        name,
        uuid,
        domains.stream()
            .filter(this::isOurs)
            .flatMap(d -> d.uuid().stream())
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  boolean isOurs(Domain domain) {
    if (domain.id() == 0) {
      return false;
    }
    return (uuid.isPresent() && domain.uuid().isPresent())
        ? domain.uuid().equals(uuid)
        : domain.name().equals(name)
            || isHalfByName(domain)
            || domain.uuid().filter(met::contains).isPresent();
  }

  /** Finds our domain, except temporary migration domains. Prefers the one with our name. */
  Optional<Domain> in(List<Domain> domains) {
    List<Domain> ours = domains.stream().filter(d -> isOurs(d) && !d.isHalf()).toList();
    return ours.stream()
        .filter(d -> d.name().equals(name))
        .findFirst()
        .or(() -> ours.stream().findFirst());
  }

  /** Describes a second domain with our UUID, if there is one. */
  Optional<String> copy(List<Domain> domains) {
    Optional<Domain> ours = in(domains);
    return domains.stream()
        .filter(d -> isOurs(d) && !d.isHalf() && !d.isNameless())
        .filter(d -> ours.filter(o -> o.id() != d.id()).isPresent())
        .findFirst()
        .map(d ->
            "UUID clash: "
                + d.sentence()
                + " has the UUID of "
                + ours.map(Domain::sentence).orElse("ours")
                + "; destroy the conflicting domain, and give it a UUID of its own");
  }

  /** Our temporary domains from an unfinished migration. */
  List<Domain> halves(List<Domain> domains) {
    return domains.stream().filter(d -> d.isHalf() && isHalfByName(d)).toList();
  }

  private boolean isHalfByName(Domain domain) {
    return domain.name().equals(name + Domain.INCOMING) || domain.name().equals(name + Domain.SENT);
  }

  /** Describes a foreign domain with our name, if there is one. */
  Optional<String> clash(List<Domain> domains) {
    return domains.stream()
        .filter(d -> d.name().equals(name) && !isOurs(d))
        .findFirst()
        .map(d ->
            "name clash: "
                + d.sentence()
                + " is not the managed domain, which has UUID "
                + uuid.orElse("?")
                + "; rename or destroy the conflicting domain");
  }
}

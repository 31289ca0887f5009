package ha.agents.xen;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a resource's domain is told by.
 *
 * @param uuid where the configuration tells it: then a domain with this UUID is ours under whatever
 *     name, and one of our name with another UUID is not
 * @param met UUIDs of domains that were ours when they were last seen. Where the configuration has
 *     none, {@code xl} draws one, and it is all by which a domain is known that has lost its name
 */
record DomainIdentity(String name, Optional<String> uuid, Set<String> met) {
  DomainIdentity {
    met = Set.copyOf(met);
  }

  /** The form in which it is remembered. */
  String line() {
    return name + uuid.map(u -> " " + u).orElse("");
  }

  static DomainIdentity ofLine(String line) {
    String[] words = line.split(" ", 2);
    return new DomainIdentity(
        words[0], words.length > 1 ? Optional.of(words[1]) : Optional.<String>empty(), Set.of());
  }

  /** The same, having met those of {@code domains} that are ours, and no others any more. */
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

  /** Our domain, not a half of a migration; of several the one of our name. */
  Optional<Domain> in(List<Domain> domains) {
    List<Domain> ours = domains.stream().filter(d -> isOurs(d) && !d.isHalf()).toList();
    return ours.stream()
        .filter(d -> d.name().equals(name))
        .findFirst()
        .or(() -> ours.stream().findFirst());
  }

  /** Another domain that has our UUID besides ours, in words; empty if there is none. */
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

  /** What a migration that did not end has left of our domain. */
  List<Domain> halves(List<Domain> domains) {
    return domains.stream().filter(d -> d.isHalf() && isHalfByName(d)).toList();
  }

  private boolean isHalfByName(Domain domain) {
    return domain.name().equals(name + Domain.INCOMING) || domain.name().equals(name + Domain.SENT);
  }

  /** A domain that is not ours and has our name, in words; empty if there is none. */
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

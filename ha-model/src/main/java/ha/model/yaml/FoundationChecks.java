package ha.model.yaml;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint.Reference;
import ha.model.definition.Foundation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether each resource starts after what it stands on, and on the same node. */
final class FoundationChecks {
  private static final String PROMOTE = "promote";
  private static final String REVERSED = " in place of the one the other way round";

  private final Ties ties;
  private final Findings findings;

  /** What follows what, or would if the advice were taken: groups follow as a whole. */
  private final Set<List<ResourceId>> told = new HashSet<>();

  /** Who provides something of which several are alike, such as volumes of DRBD by number. */
  private final Set<ResourceId> taken = new HashSet<>();

  /** A tie that is missing, and the constraint that would be it. */
  private record Gap(String what, String line) {}

  private FoundationChecks(Ties ties, Findings findings) {
    this.ties = ties;
    this.findings = findings;
  }

  static void run(List<Foundation> foundations, Ties ties, Findings findings) {
    FoundationChecks checks = new FoundationChecks(ties, findings);
    foundations.stream()
        .filter(foundation -> foundation.providers().size() > 1)
        .forEach(foundation -> checks.tied(foundation).ifPresent(checks.taken::add));
    foundations.stream()
        .takeWhile(foundation -> checks.told.size() < Findings.MOST)
        .forEach(checks::check);
  }

  private void check(Foundation foundation) {
    ResourceId resource = foundation.of().id();
    Moment start = Moment.begin(resource, ConstraintReader.START);
    ResourceId provider = provider(foundation);
    if (ties.whole(resource).equals(ties.whole(provider))) {
      if (!isOver(Moment.end(provider, ConstraintReader.START), start)) {
        tell(
            foundation,
            provider,
            "starts before it in their group",
            "'" + provider + "' to be the first of the two",
            "write '" + provider + "' above '" + resource + "'");
      }
      return;
    }
    boolean promoted = foundation.promoted();
    ResourceId base = promoted ? ties.whole(provider) : provider;
    List<Gap> gaps =
        Stream.of(time(resource, base, promoted), place(resource, base, promoted))
            .flatMap(Optional::stream)
            .toList();
    if (!gaps.isEmpty() && told.add(List.of(ties.whole(resource), base))) {
      tell(
          foundation,
          provider,
          gaps.stream().map(Gap::what).collect(Collectors.joining(" and ")),
          "it to follow '" + base + "'" + (promoted ? " where that is promoted" : ""),
          "write under constraints: "
              + gaps.stream().map(Gap::line).collect(Collectors.joining(" and ")));
    }
  }

  /** Of several that may be meant the one that it is tied to, or else one that nobody uses. */
  private ResourceId provider(Foundation foundation) {
    SequencedSet<ResourceId> providers = foundation.providers();
    return providers.size() == 1
        ? providers.getFirst()
        : tied(foundation)
            .or(() -> providers.stream().filter(taken::add).findFirst())
            .orElseGet(providers::getFirst);
  }

  private Optional<ResourceId> tied(Foundation foundation) {
    ResourceId resource = foundation.of().id();
    Set<ResourceId> providers = foundation.providers();
    return ties.beside(resource, other -> providers.contains(other.resource()))
        .map(Reference::resource)
        .or(() ->
            ties.before(
                    Moment.begin(resource, ConstraintReader.START),
                    moment -> providers.contains(moment.resource()))
                .map(Moment::resource));
  }

  private boolean isOver(Moment moment, Moment later) {
    return ties.before(later, moment::equals).isPresent();
  }

  private boolean isBeside(ResourceId resource, Reference other) {
    return ties.beside(resource, other::equals).isPresent();
  }

  private Optional<Gap> time(ResourceId resource, ResourceId provider, boolean promoted) {
    String action = promoted ? PROMOTE : ConstraintReader.START;
    Moment start = Moment.begin(resource, ConstraintReader.START);
    if (isOver(Moment.end(provider, action), start)) {
      return Optional.empty();
    }
    Moment ready = Moment.begin(provider, action);
    // Where a member of its group comes before the provider, the whole group cannot come after.
    Optional<ResourceId> free =
        Stream.of(ties.whole(resource), resource)
            .filter(name -> !isOver(Moment.begin(name, ConstraintReader.START), ready))
            .findFirst();
    String line =
        "- order: ["
            + provider
            + (promoted ? "." + PROMOTE : "")
            + ", "
            + free.orElse(resource)
            + "]";
    return Optional.of(
        free.isPresent()
            ? new Gap("may start before it" + (promoted ? " is promoted" : ""), line)
            : new Gap("starts before it", line + REVERSED));
  }

  private Optional<Gap> place(ResourceId resource, ResourceId provider, boolean promoted) {
    Reference anyCopy = Ties.anywhere(ties.whole(provider));
    Reference wanted = promoted ? Ties.in(anyCopy.resource(), Role.PROMOTED) : anyCopy;
    if (isBeside(resource, wanted)) {
      return Optional.empty();
    }
    String line =
        "- together: ["
            + ties.whole(resource)
            + ", "
            + provider
            + (promoted ? ".promoted" : "")
            + "]";
    if (isBeside(provider, Ties.anywhere(ties.whole(resource)))) {
      return Optional.of(new Gap("is followed by it", line + REVERSED));
    }
    return Optional.of(
        new Gap(
            isBeside(resource, anyCopy)
                ? "may run with a copy that is not promoted"
                : "may run on another node",
            line));
  }

  private void tell(
      Foundation foundation, ResourceId provider, String what, String expected, String fix) {
    findings.warning(
        foundation.of().position(),
        "'"
            + foundation.of().id()
            + "' stands on '"
            + provider
            + (foundation.providers().size() > 1 ? "' or one like it (" : "' (")
            + foundation.through()
            + "), but "
            + what,
        expected,
        fix);
  }
}

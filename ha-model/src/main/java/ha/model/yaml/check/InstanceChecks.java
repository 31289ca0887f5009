package ha.model.yaml.check;

import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that the scheduler can hold all instances of the resources. It creates each copy of a
 * clone and each replica of a bundle, with its own options and a score for each node.
 */
final class InstanceChecks {
  private static final long MAX_COPIES = 1000;
  private static final long MAX_INSTANCES = 50_000;
  private static final long MAX_SCORES = 2_000_000;
  private static final long MAX_OPTIONS = 1_000_000;

  /** The container, its address, its connection and the resource in it. */
  private static final int PARTS_OF_REPLICA = 4;

  /** The scheduler reads the number at the start of a value and ignores the rest. */
  private static final Pattern NUMBER = Pattern.compile("\\+?0*([0-9]{1,9})");

  private final Definitions definitions;
  private final long defaultOptions;
  private final Optional<Long> defaultCopies;
  private long instances;
  private long options;
  private long nodes;

  private InstanceChecks(Definitions definitions) {
    this.definitions = definitions;
    this.defaultOptions =
        size(definitions.resourceDefaults()) + size(definitions.operationDefaults());
    this.defaultCopies = cloneMax(definitions.resourceDefaults());
    this.nodes = definitions.nodes().size();
  }

  static void run(Definitions definitions, Findings findings) {
    InstanceChecks totals = new InstanceChecks(definitions);
    for (ResourceDefinition resource : definitions.resources().values()) {
      Optional<String> excess = totals.add(resource);
      if (excess.isPresent()) {
        findings.error(
            FindingCode.CONFIG_TOO_LARGE,
            resource.position(),
            excess.get(),
            "",
            "reduce 'clone-max' or 'replicas', or divide the resources among several clusters");
        return;
      }
    }
  }

  /** Counts a resource, and describes the limit that it exceeds, if any. */
  private Optional<String> add(ResourceDefinition resource) {
    long copies = copies(resource);
    if (copies > MAX_COPIES) {
      return Optional.of("this clone has more than " + MAX_COPIES + " instances");
    }
    long added =
        copies * (resource instanceof Bundle ? PARTS_OF_REPLICA : resource.primitives().size());
    instances += added;
    options += added * defaultOptions;
    for (ResourceDefinition part : resource.withParts()) {
      options += copies * Math.max(1, part.primitives().size()) * size(part.options());
    }
    if (resource instanceof Bundle bundle && bundle.child().isPresent()) {
      nodes += copies; // Each such replica is a node.
    }
    String prefix = "with this resource, the configuration has more than ";
    if (instances > MAX_INSTANCES) {
      return Optional.of(prefix + MAX_INSTANCES + " instances");
    }
    if (instances * nodes > MAX_SCORES) {
      return Optional.of(prefix + MAX_SCORES + " combinations of an instance and a node");
    }
    return options > MAX_OPTIONS
        ? Optional.of(prefix + MAX_OPTIONS + " options (each option is counted once per instance)")
        : Optional.empty();
  }

  private long copies(ResourceDefinition resource) {
    if (resource instanceof Bundle bundle) {
      return bundle.container().replicas();
    }
    if (!(resource instanceof Clone clone)) {
      return 1;
    }
    return Stream.of(cloneMax(clone.options()), defaultCopies)
        .flatMap(Optional::stream)
        .max(Long::compare)
        .orElse((long) definitions.nodes().size());
  }

  /** The largest value that any rule can select. */
  private static Optional<Long> cloneMax(List<AttributeSet> sets) {
    return sets.stream()
        .flatMap(set -> Stream.ofNullable(set.values().get(OptionNames.Resource.CLONE_MAX)))
        .map(text -> NUMBER.matcher(text.strip()))
        .filter(Matcher::lookingAt)
        .map(number -> Long.valueOf(number.group(1)))
        .max(Long::compare);
  }

  private static long size(List<AttributeSet> sets) {
    return sets.stream().mapToLong(set -> set.values().size()).sum();
  }
}

package ha.policy.facts;

import ha.model.Durations;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.AgentRef;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.plan.Reason;
import ha.model.plan.ResourceProblems.MultipleActive;
import ha.policy.options.AttributeSets;
import ha.policy.options.OptionValues;
import ha.policy.options.RuleContext;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Phase: creates the resources and clone instances from the configuration. */
public final class DefinedResources {
  /** Agent standards that pass the clone instance number to the agent. */
  private static final Set<String> TOLD_APART = Set.of("ocf", "fence", AgentRef.BUILT_IN);

  private final DecisionFacts facts;

  /** The attributes of each node. */
  private final List<Map<String, String>> attributes;

  /** The memory capacity of each node that declares one. */
  private final List<Long> memories;

  private final boolean limitsCpus;

  private DefinedResources(DecisionFacts facts) {
    this.facts = facts;
    this.limitsCpus = facts.nodes.stream().anyMatch(n -> n.capacity.containsKey(ReportedCpus.KIND));
    this.attributes = facts.nodes.stream().map(n -> n.attributes).toList();
    this.memories =
        facts.nodes.stream()
            .filter(n -> n.capacity.containsKey(ReportedMemory.KIND))
            .map(n -> n.capacity.getOrDefault(ReportedMemory.KIND, 0L))
            .toList();
  }

  public static void read(DecisionFacts facts) {
    DefinedResources reader = new DefinedResources(facts);
    for (ResourceDefinition definition : facts.definitions.resources().values()) {
      facts.resources.add(reader.build(definition, null, -1));
    }
    for (ResourceDefinition.Primitive connection : ConnectionReader.implied(facts)) {
      facts.resources.add(reader.build(connection, null, -1));
    }
    facts.primitives.forEach(r -> ConnectionReader.link(facts, r));
    facts.haveFenceDevice =
        !facts.definitions.fenceDevices().isEmpty()
            || facts.options.haveWatchdog()
            || facts.all.stream().anyMatch(Resource::isFenceDevice);
  }

  /** Sorts by descending priority, then in configuration order. */
  public static void sort(DecisionFacts facts) {
    facts.resources.sort((a, b) -> Integer.compare(b.priority, a.priority));
  }

  /** Adds a resource that appears in the history but not in the configuration. */
  public static Resource orphan(DecisionFacts facts, ResourceDefinition definition) {
    DefinedResources reader = new DefinedResources(facts);
    Resource orphan = reader.build(definition, null, -1);
    orphan.makeOrphan();
    orphan.children.forEach(Resource::makeOrphan);
    facts.resources.add(orphan);
    orphan.primitives().forEach(primitive -> retire(facts, primitive));
    return orphan;
  }

  private static void retire(DecisionFacts facts, Resource orphan) {
    facts.haveFenceDevice |= orphan.isFenceDevice();
    ConnectionReader.link(facts, orphan);
    if (facts.options.stopOrphanResources()) {
      Reason gone =
          Reason.of("orphan", orphan.definition.id() + " was removed from the configuration");
      orphan.setNextRole(Role.STOPPED, gone);
      orphan.scores.forbidAll(gone);
    } else {
      orphan.managed = false;
    }
  }

  /** Adds a surplus clone instance that was found in the history. */
  static Resource addInstance(DecisionFacts facts, Resource clone, int number) {
    ResourceDefinition.Clone definition = (ResourceDefinition.Clone) clone.definition;
    Resource extra = new DefinedResources(facts).build(definition.child(), clone, number);
    clone.children.add(extra);
    return extra;
  }

  private Resource build(ResourceDefinition definition, @Nullable Resource parent, int instance) {
    return switch (definition) {
      case ResourceDefinition.Primitive primitive -> {
        Resource r = add(Resource.Variant.PRIMITIVE, primitive, parent, instance);
        facts.primitives.add(r);
        utilization(r, primitive);
        yield r;
      }
      case ResourceDefinition.Group group -> {
        Resource r = add(Resource.Variant.GROUP, group, parent, instance);
        for (ResourceDefinition.Primitive member : group.members()) {
          r.children.add(build(member, r, instance));
        }
        yield r;
      }
      case ResourceDefinition.Clone clone -> {
        Resource r = add(Resource.Variant.CLONE, clone, parent, instance);
        cloneSettings(r);
        for (int i = 0; i < r.limits.all(); i++) {
          r.children.add(build(clone.child(), r, i));
        }
        if (r.children.isEmpty()) {
          // With clone-max 0, this orphan lets the history match instances that still run.
          r.children.add(build(clone.child(), r, 0));
          r.children.getFirst().makeOrphan();
        }
        yield r;
      }
      case ResourceDefinition.Bundle bundle -> {
        Resource r = add(Resource.Variant.BUNDLE, bundle, parent, instance);
        bundle(r, bundle);
        yield r;
      }
    };
  }

  /** Adds a resource with its options, but without its children. */
  private Resource add(
      Resource.Variant variant,
      ResourceDefinition definition,
      @Nullable Resource parent,
      int instance) {
    ResourceId id = instance < 0 ? definition.id() : definition.id().instance(instance);
    Resource r =
        new Resource(facts.all.size(), id, variant, definition, parent, facts.nodes.size());
    r.instance = instance;
    r.removedFrom = parent == null ? Optional.empty() : parent.removedFrom;
    facts.all.add(r);
    options(r);
    settings(r);
    name(r);
    return r;
  }

  private void bundle(Resource whole, ResourceDefinition.Bundle definition) {
    int replicas = definition.container().replicas();
    whole.limits = new CloneLimits(replicas, BundleParts.perHost(definition), 0, 0, 0);
    whole.promotable = definition.container().promotedMax() > 0;
    whole.interleave = OptionValues.flag(whole.options, OptionNames.Resource.INTERLEAVE, false);
    BundleParts parts = new BundleParts(definition);
    Optional<Resource> child = parts.child().map(clone -> part(whole, clone));
    for (int i = 0; i < replicas; i++) {
      int number = i;
      Optional<Resource> inside = child.map(clone -> clone.children.get(number));
      Optional<Resource> address = parts.address(i).map(ip -> part(whole, ip));
      Resource container = part(whole, parts.container(i));
      container.instance = i;
      Optional<Resource> connection = parts.connection(i).map(remote -> part(whole, remote));
      container.anyHost = connection.isPresent();
      Optional<Node> guest =
          connection.flatMap(c -> Optional.ofNullable(facts.node(parts.guest(number))));
      facts.bundles.add(new BundleReplica(whole, i, container, address, connection, guest, inside));
      inside.ifPresent(filler -> takesRoom(container, filler));
    }
  }

  /** A resource in a container uses the capacity of the container's host. */
  private static void takesRoom(Resource container, Resource filler) {
    for (Resource p : filler.primitives()) {
      p.utilization.forEach((kind, amount) -> container.utilization.merge(kind, amount, Long::sum));
      p.utilization.clear();
    }
  }

  private Resource part(Resource whole, ResourceDefinition definition) {
    Resource part = build(definition, whole, -1);
    whole.children.add(part);
    return part;
  }

  private void name(Resource resource) {
    Resource meant = resource.cloneOf().orElse(resource);
    facts.byName.putIfAbsent(resource.definition.id().value(), meant);
    if (resource.instance >= 0 && resource.unique) {
      facts.byName.putIfAbsent(resource.id.value(), resource);
    }
  }

  private void options(Resource r) {
    Map<String, String> options = new TreeMap<>();
    RuleContext context = facts.rules;
    if (r.definition instanceof ResourceDefinition.Primitive primitive) {
      context = context.forAgent(primitive.agent());
    }
    AttributeSets.addMissing(options, r.definition.options(), context);
    if (r.isGroup()) { // read first, so that these are not inherited from a clone
      r.ordered = OptionValues.agrees(options, OptionNames.Resource.ORDERED, true);
      r.together = r.cloneOf().isPresent() || OptionValues.agrees(options, "collocated", true);
    }
    for (Resource outer = r.parent; outer != null; outer = outer.parent) {
      AttributeSets.addMissing(options, outer.definition.options(), context);
    }
    AttributeSets.addMissing(options, facts.definitions.resourceDefaults(), context);
    if (r.parent != null) { // includes a clone's implicit stickiness
      r.parent.options.forEach(options::putIfAbsent);
    }
    r.options = options;
  }

  private void settings(Resource r) {
    Map<String, String> o = r.options;
    r.priority = OptionValues.score(o.get(OptionNames.Resource.PRIORITY), 0);
    r.critical =
        OptionValues.agrees(o, OptionNames.Resource.CRITICAL, true)
            && !FailCounts.movingDidNotHelp(facts, r);
    r.managed = OptionValues.agrees(o, OptionNames.Resource.MANAGED, true);
    r.maintenance =
        facts.options.maintenance()
            || OptionValues.flag(o, OptionNames.Resource.MAINTENANCE, false);
    if (r.maintenance) {
      r.managed = false;
    }
    r.notify = OptionValues.flag(o, OptionNames.Resource.NOTIFY, false);
    boolean toRemoteNode =
        r.isPrimitive()
            && RemoteNodes.connects(r.agent())
            && !o.containsKey(OptionNames.Resource.CONTAINER);
    r.liveMigration = OptionValues.agrees(o, OptionNames.Resource.LIVE_MIGRATION, toRemoteNode);
    boolean inClone = r.isClone() || r.cloneOf().isPresent();
    r.unique =
        r.definition instanceof ResourceDefinition.Clone clone
            ? OptionValues.flag(o, OptionNames.Resource.GLOBALLY_UNIQUE, false) && canDiffer(clone)
            : r.cloneOf().map(whole -> whole.unique).orElse(true);
    r.stickiness =
        Math.max(
            0,
            OptionValues.score(
                o.get(OptionNames.Resource.STICKINESS),
                inClone
                    ? Math.max(1, facts.options.defaultStickiness())
                    : facts.options.defaultStickiness()));
    if (inClone) {
      o.putIfAbsent(OptionNames.Resource.STICKINESS, Integer.toString(r.stickiness));
    }
    r.migrationThreshold =
        OptionValues.score(o.get(OptionNames.Resource.MIGRATION_THRESHOLD), Scores.INFINITY);
    r.failureTimeout =
        Durations.readAny(o.getOrDefault(OptionNames.Resource.FAILURE_TIMEOUT, "0"))
            .orElse(Duration.ZERO);
    if (toRemoteNode && RemoteFailures.reconnects(facts, r)) {
      r.failureTimeout = RemoteFailures.reconnectInterval(facts, r);
    }
    r.multipleActive =
        switch (o.getOrDefault(OptionNames.Resource.MULTIPLE_ACTIVE, "stop-start")
            .replace('_', '-')) {
          case "stop-only" -> MultipleActive.STOP_ONLY;
          case "block" -> MultipleActive.BLOCK;
          case "stop-unexpected" -> MultipleActive.STOP_UNEXPECTED;
          default -> MultipleActive.STOP_START;
        };
    r.requires = requires(r, o.get(OptionNames.Resource.REQUIRES));
    Optional.ofNullable(o.get(OptionNames.Resource.TARGET_ROLE))
        .ifPresent(text -> targetRole(r, text));
  }

  /** Init scripts and systemd units get no instance number, so their instances are anonymous. */
  private static boolean canDiffer(ResourceDefinition copied) {
    return copied.primitives().stream().allMatch(p -> TOLD_APART.contains(p.agent().standard()));
  }

  private Resource.Requires requires(Resource r, @Nullable String text) {
    if (text != null) {
      Resource.Requires asked =
          switch (text.toLowerCase(Locale.ROOT)) {
            case "nothing" -> Resource.Requires.NOTHING;
            case "quorum" -> Resource.Requires.QUORUM;
            case "unfencing" -> Resource.Requires.UNFENCING;
            default -> Resource.Requires.FENCING;
          };
      boolean fence = asked == Resource.Requires.FENCING || asked == Resource.Requires.UNFENCING;
      return fence && (!facts.options.fencing() || r.isFenceDevice())
          ? Resource.Requires.QUORUM
          : asked;
    }
    boolean quorumIsEnough =
        r.isFenceDevice() || (r.isPrimitive() && RemoteNodes.connects(r.agent()));
    return quorumIsEnough || !facts.options.fencing()
        ? Resource.Requires.QUORUM
        : facts.unfences ? Resource.Requires.UNFENCING : Resource.Requires.FENCING;
  }

  private void targetRole(Resource r, String text) {
    boolean promotable =
        r.inPromotable()
            || (r.isClone()
                && OptionValues.flag(r.options, OptionNames.Resource.PROMOTABLE, false));
    r.targetRole =
        OperationOptions.role(text)
            .filter(role -> role == Role.STOPPED || (promotable && role.ofPromotable()));
    r.targetRole
        .filter(role -> role != Role.PROMOTED)
        .ifPresent(role -> {
          String why = "its target-role is " + role.name().toLowerCase(Locale.ROOT);
          r.setNextRole(role, Reason.of("target-role", why));
        });
  }

  private void cloneSettings(Resource r) {
    Map<String, String> o = r.options;
    r.promotable = OptionValues.flag(o, OptionNames.Resource.PROMOTABLE, false);
    r.interleave = OptionValues.flag(o, OptionNames.Resource.INTERLEAVE, false);
    r.ordered = OptionValues.agrees(o, OptionNames.Resource.ORDERED, false);
    int perNode = OptionValues.count(o, OptionNames.Resource.CLONE_NODE_MAX, 1);
    r.limits =
        new CloneLimits(
            OptionValues.count(o, OptionNames.Resource.CLONE_MAX, Math.max(1, facts.nodes.size())),
            r.unique ? perNode : Math.min(1, perNode),
            OptionValues.count(o, OptionNames.Resource.CLONE_MIN, 0),
            r.promotable ? OptionValues.count(o, OptionNames.Resource.PROMOTED_MAX, 1) : 0,
            r.promotable ? OptionValues.count(o, OptionNames.Resource.PROMOTED_NODE_MAX, 1) : 0);
  }

  private void utilization(Resource r, ResourceDefinition.Primitive primitive) {
    if (primitive.utilization().isEmpty() && memories.isEmpty() && !limitsCpus) {
      return;
    }
    Map<String, String> values =
        AttributeSets.values(primitive.utilization(), facts.rules.forAgent(primitive.agent()));
    values.forEach((k, v) -> r.utilization.put(k, OptionValues.amount(v)));
    if (!values.containsKey(ReportedMemory.KIND)) {
      ReportedMemory.of(primitive.id(), attributes, memories)
          .ifPresent(amount -> r.utilization.put(ReportedMemory.KIND, amount));
    }
    if (limitsCpus && !values.containsKey(ReportedCpus.KIND)) {
      ReportedCpus.of(primitive.id(), attributes)
          .ifPresent(amount -> r.utilization.put(ReportedCpus.KIND, amount));
    }
  }
}

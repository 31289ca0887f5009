package ha.pacemaker.cib;

import ha.model.Durations;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.policy.options.OptionValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads resources.
 *
 * @param manyAreUnique whether clones with several instances on a node are globally unique by
 *     default, as in Pacemaker 3
 */
record CibResources(CibReferences references, CibSets sets, boolean manyAreUnique) {
  /** The attributes of an operation that are not options. */
  private static final Set<String> IDENTIFYING = Set.of("id", "name", "interval");

  /** Operation roles that mean only that the resource runs. */
  private static final Set<String> RUNNING = Set.of("started", "unpromoted", "slave");

  Map<ResourceId, ResourceDefinition> read(List<XmlElement> elements) {
    Map<ResourceId, ResourceDefinition> resources = new LinkedHashMap<>();
    for (XmlElement element : elements) {
      resource(element).ifPresent(r -> resources.put(r.id(), r));
    }
    return resources;
  }

  private Optional<ResourceDefinition> resource(XmlElement e) {
    return switch (e.name()) {
      case "primitive" -> named(e) ? Optional.of(primitive(e)) : Optional.empty();
      case "group" -> Optional.of(group(e));
      case "clone" -> clone(e, false);
      case "master" -> clone(e, true);
      case "bundle" -> new CibBundles(this, sets).bundle(e).map(b -> (ResourceDefinition) b);
      default -> Optional.empty();
    };
  }

  private Optional<ResourceDefinition> clone(XmlElement e, boolean promotable) {
    List<AttributeSet> options = new ArrayList<>(sets.options(e));
    if (promotable) {
      options.add(option(e.id(), OptionNames.Resource.PROMOTABLE, "true"));
    }
    if (manyAreUnique && areMany(options)) {
      options.add(option(e.id(), OptionNames.Resource.GLOBALLY_UNIQUE, "true"));
    }
    for (XmlElement child : e.children()) {
      if (child.name().equals("primitive") || child.name().equals("group")) {
        ResourceDefinition inner = child.name().equals("group") ? group(child) : primitive(child);
        return Optional.of(
            new ResourceDefinition.Clone(
                CibIds.resource(e.id()), inner, sets.parameters(e), options, e.position()));
      }
    }
    return Optional.empty();
  }

  /** Whether a clone allows several instances per node and does not set globally-unique. */
  private static boolean areMany(List<AttributeSet> options) {
    Map<String, String> values = Cib.values(options);
    return OptionValues.score(values, OptionNames.Resource.CLONE_NODE_MAX, 1) > 1
        && !values.containsKey(OptionNames.Resource.GLOBALLY_UNIQUE);
  }

  private static AttributeSet option(String id, String name, String value) {
    return AttributeSet.of(id + "-" + name, Score.INFINITY, name, value);
  }

  private ResourceDefinition.Group group(XmlElement e) {
    return new ResourceDefinition.Group(
        CibIds.resource(e.id()),
        e.all("primitive").stream().map(this::primitive).toList(),
        sets.parameters(e),
        sets.options(e),
        e.position());
  }

  /** False if the resource refers to a missing template, so that its agent is unknown. */
  private boolean named(XmlElement e) {
    return e.attribute("template")
        .map(id -> references.find("template", id).isPresent())
        .orElse(true);
  }

  ResourceDefinition.Primitive primitive(XmlElement e) {
    Optional<XmlElement> template =
        e.attribute("template").flatMap(id -> references.find("template", id));
    XmlElement typed = template.orElse(e);
    List<OperationDefinition> operations = operations(e, template);
    return new ResourceDefinition.Primitive(
        CibIds.resource(e.id()),
        agent(typed),
        both(e, template, sets::parameters),
        options(e, template, operations),
        both(e, template, sets::amounts),
        operations,
        template.map(XmlElement::id),
        e.position());
  }

  /** The operation's role; empty for the roles in {@link #RUNNING}. */
  private static String roleOf(OperationDefinition operation) {
    return AttributeSet.first(operation.options(), OptionNames.Operation.ROLE)
        .filter(role -> !RUNNING.contains(role.toLowerCase(Locale.ROOT)))
        .orElse("");
  }

  /** In older CIBs, {@code requires} is an option of the start or promote operation. */
  private List<AttributeSet> options(
      XmlElement e, Optional<XmlElement> template, List<OperationDefinition> operations) {
    List<AttributeSet> options = new ArrayList<>(both(e, template, sets::options));
    String requires = OptionNames.Resource.REQUIRES;
    operations.stream()
        .filter(op -> op.name().equals("start") || op.name().equals("promote"))
        .flatMap(op -> AttributeSet.first(op.options(), requires).stream())
        .findFirst()
        .map(text -> AttributeSet.of(e.id() + "-requires", Score.MINUS_INFINITY, requires, text))
        .ifPresent(options::add);
    return options;
  }

  /** The resource's own sets of one kind, followed by the template's. */
  private static List<AttributeSet> both(
      XmlElement e, Optional<XmlElement> template, Function<XmlElement, List<AttributeSet>> kind) {
    List<AttributeSet> own = kind.apply(e);
    return template.isEmpty()
        ? own
        : Stream.concat(own.stream(), kind.apply(template.get()).stream()).toList();
  }

  static AgentRef agent(XmlElement e) {
    return new AgentRef(
        standard(e.attribute("class", "ocf")),
        e.attribute("provider"),
        e.attribute("type", "none"));
  }

  static String standard(String name) {
    return name.equals("stonith") ? "fence" : name;
  }

  /**
   * The operations of the resource, or else of its template. They are merged if both list
   * operations and do not use {@code id-ref}.
   */
  private List<OperationDefinition> operations(XmlElement e, Optional<XmlElement> template) {
    Optional<XmlElement> own = e.first("operations");
    Optional<XmlElement> inherited = template.flatMap(t -> t.first("operations"));
    List<OperationDefinition> written =
        own.or(() -> inherited).map(this::operations).orElse(List.of());
    List<OperationDefinition> operations = new ArrayList<>(written);
    if (own.isPresent() && inherited.isPresent() && own.get().attribute("id-ref").isEmpty()) {
      for (XmlElement element : inherited.get().all("op")) {
        OperationDefinition op = operation(element);
        boolean known =
            written.stream()
                .anyMatch(o -> o.name().equals(op.name()) && roleOf(o).equals(roleOf(op)));
        if (!known) {
          operations.add(op);
        }
      }
    }
    return halves(operations);
  }

  /** Expands {@code migrate} to whichever of migrate_to and migrate_from is not configured. */
  private static List<OperationDefinition> halves(List<OperationDefinition> operations) {
    List<OperationDefinition> all = new ArrayList<>(operations.size());
    for (OperationDefinition op : operations) {
      if (!op.name().equals("migrate") || !op.interval().isZero()) {
        all.add(op);
        continue;
      }
      for (String half : List.of("migrate_to", "migrate_from")) {
        if (operations.stream().noneMatch(o -> o.name().equals(half) && o.interval().isZero())) {
          all.add(
              new OperationDefinition(
                  op.id() + "-" + half,
                  half,
                  op.interval(),
                  op.options(),
                  op.parameters(),
                  op.position()));
        }
      }
    }
    return all;
  }

  private List<OperationDefinition> operations(XmlElement list) {
    return references.resolve(list).all("op").stream().map(this::operation).toList();
  }

  private OperationDefinition operation(XmlElement op) {
    TreeMap<String, String> own = new TreeMap<>();
    op.forEach((name, value) -> {
      if (!IDENTIFYING.contains(name)) {
        own.put(name, value);
      }
    });
    List<AttributeSet> options = new ArrayList<>(2);
    options.add(new AttributeSet(op.id() + "-attributes", Score.INFINITY, Optional.empty(), own));
    options.addAll(sets.ofOperation(op).reversed()); // the first of its own sets takes precedence
    return new OperationDefinition(
        op.id(),
        op.required("name"),
        Durations.readAny(op.attribute("interval", "0")).orElse(Duration.ZERO),
        options,
        sets.parameters(op),
        op.position());
  }
}

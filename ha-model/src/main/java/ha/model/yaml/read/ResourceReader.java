package ha.model.yaml.read;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.MissingSpace;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads {@code resources:}. */
public final class ResourceReader {

  /** The keys of a primitive or template. */
  private static final Keys PLAIN =
      DefinitionKeys.of("resource").and(DefinitionKeys.RESOURCE_OPTIONS);

  /** Includes keys that only the parent may have, so that they get a specific error and fix. */
  private static final Keys PART =
      PLAIN.and(DefinitionKeys.of("placed")).and(DefinitionKeys.of("group"));

  public static final Keys WHOLE = PART.and(DefinitionKeys.CLONE_OPTIONS);
  private static final Keys BUNDLE = PART.and(DefinitionKeys.of("bundle"));
  private static final String PROMOTABLE = OptionNames.Resource.PROMOTABLE;

  private final ReadContext context;
  private final Templates templates;
  private final Map<ResourceId, ResourceDefinition> resources = new LinkedHashMap<>();
  private final List<Constraint> locations;

  /** {@code locations} receives the constraints that keys such as {@code prefers} expand to. */
  ResourceReader(ReadContext context, List<Constraint> locations) {
    this.context = context;
    this.locations = locations;
    this.templates = new Templates(context);
  }

  /** Reads the resources. Also validates each template, so that unused ones are checked too. */
  Map<ResourceId, ResourceDefinition> read(Fields file) {
    templates
        .read(file.entries("templates"))
        .forEach((name, body) ->
            parts(
                name,
                context.fields(body, "template '" + name + "'", PLAIN),
                false,
                body.position()));
    file.entries("resources").forEach(this::top);
    return resources;
  }

  private void top(Yaml.Entry entry) {
    String name = entry.key();
    boolean bundle = entry.value().has(BundleReader.CONTAINERS);
    Optional<Fields> written = fields(entry, "resource '" + name + "'", bundle ? BUNDLE : WHOLE);
    if (written.isEmpty()) {
      return;
    }
    Fields fields = written.get();
    if (bundle) {
      new BundleReader(context, this::inContainer)
          .read(name, fields, entry.position())
          .ifPresent(found -> resources.put(found.id(), found));
      wishes(fields, name);
      return;
    }
    CloneReader clones = new CloneReader(context);
    CloneReader.Cloning clone = clones.cloning(fields);
    ResourceDefinition inner =
        fields.has("group")
            ? group(name, fields, entry.position())
            : primitive(name, fields, mayBePromoted(name), entry.position());
    wishes(fields, name);
    clones
        .wrapped(inner, clone)
        .ifPresent(definition -> resources.put(definition.id(), definition));
  }

  /** The keys of a resource, with those of its template; empty after a finding. */
  private Optional<Fields> fields(Yaml.Entry entry, String owner, Keys keys) {
    Optional<Yaml.Mapping> mapping =
        context.mapping(entry.value(), owner, entry.key() + ": " + keys.example());
    return context.isName(entry, "resource")
        ? mapping.map(own -> context.fields(templates.applied(own), owner, keys))
        : Optional.empty();
  }

  private boolean mayBePromoted(String name) {
    return context.names.mayBePromoted(name);
  }

  private Group group(String name, Fields fields, SourcePosition position) {
    Optional<Yaml.Mapping> members = fields.mapping("group");
    for (String key : List.of("agent", "template", "operations", "utilization")) {
      fields.refuse(
          FindingCode.CONFIG_MISPLACED_KEY,
          key,
          "a group cannot have '" + key + "'",
          "",
          "move this key to the group's members");
    }
    List<Primitive> read = new ArrayList<>();
    boolean promotable = mayBePromoted(name);
    for (Yaml.Entry member : fields.entries("group")) {
      part(member, "group member '" + member.key() + "'", "group", promotable).ifPresent(read::add);
    }
    if (members.isPresent() && members.get().entries().isEmpty()) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          members.get().position(),
          "group '" + name + "' is empty",
          "at least one member",
          "add a member, or remove the group");
    }
    return new Group(
        new ResourceId(name),
        read,
        OptionReader.parameters(fields, name, read),
        options(fields, name),
        position);
  }

  private Optional<Primitive> inContainer(Yaml.Entry entry) {
    return part(
        entry, "container resource '" + entry.key() + "'", "bundle", mayBePromoted(entry.key()));
  }

  /** A primitive inside a group or bundle. */
  private Optional<Primitive> part(
      Yaml.Entry entry, String owner, String whole, boolean promotable) {
    Optional<Fields> fields = fields(entry, owner, PART);
    for (String key :
        List.of(
            "clone",
            PROMOTABLE,
            "group",
            "prefers",
            "avoids",
            ConstraintKeys.ONLY_ON,
            ConstraintKeys.DEPENDS_ON)) {
      fields.ifPresent(found ->
          found.refuse(
              FindingCode.CONFIG_MISPLACED_KEY,
              key,
              owner + " has '" + key + "', which can be set only on the whole " + whole,
              "",
              "move the key to the " + whole + ", or move the resource out of the " + whole));
    }
    return fields.map(f -> primitive(entry.key(), f, promotable, entry.position()));
  }

  private Primitive primitive(
      String name, Fields fields, boolean promotable, SourcePosition position) {
    Optional<Yaml> template = fields.take("template");
    boolean usable =
        template.isEmpty()
            || template.flatMap(templates::name).filter(templates::isValid).isPresent();
    if (!fields.has("agent") && !fields.has("group") && usable) {
      fields.error(
          FindingCode.CONFIG_MISSING_KEY,
          fields.owner() + (template.isEmpty() ? " has" : " and its template have") + " no 'agent'",
          "the key 'agent' or 'group'",
          "add an agent, such as 'agent: process' or 'agent: ocf:heartbeat:IPaddr2'");
    }
    return parts(name, fields, promotable, position);
  }

  /** Reads a primitive. A missing or invalid agent is replaced by a placeholder that never runs. */
  private Primitive parts(String name, Fields fields, boolean promotable, SourcePosition position) {
    AgentReader agents = new AgentReader(context);
    AgentRef agent = fields.take("agent").flatMap(agents::agent).orElse(AgentRef.builtIn("none"));
    List<AttributeSet> parameters = OptionReader.parameters(fields, name, agent);
    if (!isWhole(fields.take("with"), parameters)) {
      context.partlyRead.add(new ResourceId(name));
    }
    return new Primitive(
        new ResourceId(name),
        agent,
        parameters,
        options(fields, name),
        OptionReader.utilization(fields, name),
        new OperationReader(context)
            .read(
                fields.take("operations"),
                new OperationReader.Owner(name, agent, promotable, position)),
        fields.take("template").flatMap(Yaml::asText).filter(t -> DefinedNames.good(t, 255)),
        position);
  }

  private static boolean isWhole(Optional<Yaml> written, List<AttributeSet> read) {
    return switch (written.orElse(null)) {
      case null -> true;
      case Yaml.Scalar scalar -> false;
      case Yaml.Sequence list -> true;
      case Yaml.Mapping mapping ->
          mapping.entries().size() == read.stream().mapToInt(set -> set.values().size()).sum();
    };
  }

  private static List<AttributeSet> options(Fields fields, String name) {
    return OptionReader.options(
        fields, name + "-options", DefinitionKeys.RESOURCE_OPTIONS, CloneReader.OPTIONS);
  }

  /** Converts placement keys such as {@code prefers} and {@code avoids} to constraints. */
  private void wishes(Fields fields, String resource) {
    wishes(fields, resource, "prefers", score -> score);
    wishes(fields, resource, "avoids", Score::negated);
    locations.addAll(new ConstraintKeys(context, new ResourceId(resource)).read(fields));
  }

  private void wishes(Fields fields, String resource, String key, UnaryOperator<Score> signed) {
    for (Yaml.Entry wish : fields.entries(key)) {
      if (MissingSpace.told(wish, context.findings)) {
        continue;
      }
      Optional<NodeName> node = context.node(wish.key(), wish.position());
      Optional<Score> score = wishScore(wish, key).map(signed);
      if (node.isPresent() && score.isPresent()) {
        locations.add(
            new Constraint.Location(
                wishId(resource, key, node.get()),
                new Constraint.Selector.Ids(List.of(new ResourceId(resource))),
                Optional.empty(),
                new Constraint.Preference.OfNode(node.get(), score.get()),
                Constraint.Discovery.ALWAYS,
                wish.position()));
      }
    }
  }

  /** The ID of the constraint that {@code prefers} or {@code avoids} generates. */
  public static String wishId(String resource, String key, NodeName node) {
    return resource + "-" + key + "-" + node;
  }

  /** A score above zero; {@code always} and {@code never} where they mean the same as the key. */
  private Optional<Score> wishScore(Yaml.Entry wish, String key) {
    boolean avoid = key.equals("avoids");
    if (avoid && wish.value().asText().equals(Optional.of("never"))) {
      return Optional.of(Score.INFINITY);
    }
    String what = key + " " + wish.key();
    Optional<Score> score =
        context.plain(wish.value(), what, new Kind.Preference()).map(Score::parse);
    if (score.isPresent() && score.get().compareTo(Score.ZERO) <= 0) {
      context.wrong(
          wish.value(),
          what,
          "a whole number greater than 0, or " + (avoid ? "never" : "always"),
          avoid
              ? "write a positive number"
              : "use the key 'avoids' to keep the resource away from a node");
      return Optional.empty();
    }
    return score;
  }
}

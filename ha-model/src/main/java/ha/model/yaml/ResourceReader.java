package ha.model.yaml;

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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Reads {@code resources:}. */
final class ResourceReader {
  private static final Set<String> PRIMITIVE_KEYS =
      Set.of("agent", "with", "operations", "utilization", "options");

  /** What a plain resource may have, and so a template. */
  private static final Keys PLAIN =
      DefinitionKeys.of("resource").and(DefinitionKeys.RESOURCE_OPTIONS);

  /** Of a part of something, what only the whole can have is told of with its way out. */
  private static final Keys PART =
      PLAIN.and(DefinitionKeys.of("placed")).and(DefinitionKeys.of("group"));

  static final Keys WHOLE = PART.and(DefinitionKeys.CLONE_OPTIONS);
  private static final Keys BUNDLE = PART.and(DefinitionKeys.of("bundle"));
  private static final String PROMOTABLE = OptionNames.Resource.PROMOTABLE;

  private final Reading reading;
  private final OptionReader options;
  private final OperationReader operations;
  private final CloneReader clones;
  private final BundleReader bundles;
  private final AgentNames agents;
  private final Templates templates;
  private final Map<ResourceId, ResourceDefinition> resources = new LinkedHashMap<>();
  private final List<Constraint> locations = new ArrayList<>();

  ResourceReader(Reading reading) {
    this.reading = reading;
    this.options = new OptionReader(reading);
    this.operations = new OperationReader(reading);
    this.clones = new CloneReader(reading, options);
    this.bundles = new BundleReader(reading, options, this::inContainer);
    this.agents = new AgentNames(reading);
    this.templates = new Templates(reading, ResourceReader::mergeable);
  }

  private static boolean mergeable(String key) {
    return PRIMITIVE_KEYS.contains(key) || DefinitionKeys.RESOURCE_OPTIONS.find(key).isPresent();
  }

  Map<ResourceId, ResourceDefinition> resources() {
    return resources;
  }

  /** What {@code prefers} and {@code avoids} say. */
  List<Constraint> locations() {
    return locations;
  }

  /** Reads templates, each also for itself: mistakes count even where nobody uses it. */
  void readTemplates(Yaml.Mapping all) {
    templates.read(all);
    templates
        .bodies()
        .forEach((name, body) -> {
          Fields fields = reading.fields(body, "template '" + name + "'", PLAIN);
          parts(name, fields, false, body.position());
        });
  }

  void read(Yaml.Mapping all) {
    all.entries().forEach(this::top);
  }

  private void top(Yaml.Entry entry) {
    String name = entry.key();
    boolean bundle =
        entry.value() instanceof Yaml.Mapping own && own.find(BundleReader.CONTAINERS).isPresent();
    Optional<Fields> written = fields(entry, "resource '" + name + "'", bundle ? BUNDLE : WHOLE);
    if (written.isEmpty()) {
      return;
    }
    Fields fields = written.get();
    if (bundle) {
      bundles
          .read(name, fields, entry.position())
          .ifPresent(found -> resources.put(found.id(), found));
      wishes(fields, name);
      return;
    }
    CloneReader.Spelling clone = clones.spelling(fields);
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
        reading.values.mapping(entry.value(), owner, entry.key() + ": " + keys.example());
    return ResourceNames.check(reading, entry.key(), entry.position(), "resource")
        ? mapping.map(own -> reading.fields(templates.applied(own), owner, keys))
        : Optional.empty();
  }

  private boolean mayBePromoted(String name) {
    return reading.names.mayBePromoted(name);
  }

  private Group group(String name, Fields fields, SourcePosition position) {
    Optional<Yaml.Mapping> members = fields.mapping("group");
    for (String key : List.of("agent", "template", "operations", "utilization")) {
      fields.refuse(
          key, "a group has no '" + key + "'", "it at the members", "move it to the members");
    }
    List<Primitive> read = new ArrayList<>();
    boolean promotable = mayBePromoted(name);
    members.ifPresent(all -> {
      all.entries().forEach(e -> member(e, promotable).ifPresent(read::add));
      if (all.entries().isEmpty()) {
        reading.findings.error(
            all.position(),
            "group '" + name + "' is empty",
            "at least one member",
            "add a member, or remove the group");
      }
    });
    return new Group(
        new ResourceId(name),
        read,
        options.parameters(fields, name),
        options(fields, name),
        position);
  }

  private Optional<Primitive> inContainer(Yaml.Entry entry) {
    return part(
        entry,
        "the containers' resource '" + entry.key() + "'",
        "bundle",
        mayBePromoted(entry.key()));
  }

  private Optional<Primitive> member(Yaml.Entry entry, boolean promotable) {
    return part(entry, "group member '" + entry.key() + "'", "group", promotable);
  }

  /** A plain resource inside of a group or bundle. */
  private Optional<Primitive> part(
      Yaml.Entry entry, String owner, String whole, boolean promotable) {
    Optional<Fields> fields = fields(entry, owner, PART);
    for (String key : List.of("clone", PROMOTABLE, "group", "prefers", "avoids")) {
      fields.ifPresent(found ->
          found.refuse(
              key,
              owner + " has '" + key + "', which only the whole " + whole + " can have",
              "a plain resource there",
              "move it to the " + whole + ", or take the resource out of it"));
    }
    return fields.map(f -> primitive(entry.key(), f, promotable, entry.position()));
  }

  private Primitive primitive(
      String name, Fields fields, boolean promotable, SourcePosition position) {
    Optional<Yaml> template = fields.take("template");
    boolean usable =
        template.isEmpty()
            || template.flatMap(templates::name).filter(templates::sound).isPresent();
    if (!fields.has("agent") && !fields.has("group") && usable) {
      reading.findings.error(
          fields.position(),
          fields.owner() + (template.isEmpty() ? " lacks" : " and its template lack") + " 'agent'",
          "the key agent, or group",
          "write agent: process, agent: ocf:heartbeat:IPaddr2 or the like");
    }
    return parts(name, fields, promotable, position);
  }

  /** Everything of a primitive; where the agent is missing or wrong, one that is never used. */
  private Primitive parts(String name, Fields fields, boolean promotable, SourcePosition position) {
    Optional<String> template =
        fields
            .take("template")
            .flatMap(v -> v instanceof Yaml.Scalar s ? Optional.of(s.text()) : Optional.empty());
    AgentRef agent = fields.take("agent").flatMap(agents::read).orElse(AgentRef.builtIn("none"));
    List<AttributeSet> parameters =
        options.under(fields, "with", name, new ParameterReader(reading, agent)::read);
    if (!isWhole(fields.take("with"), parameters)) {
      reading.partlyRead.add(new ResourceId(name));
    }
    return new Primitive(
        new ResourceId(name),
        agent,
        parameters,
        options(fields, name),
        options.utilization(fields, name),
        operations.read(
            fields.take("operations"),
            new OperationReader.Owner(name, agent, promotable, position)),
        template,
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

  private List<AttributeSet> options(Fields fields, String name) {
    String id = name + "-options";
    return OptionReader.joined(
        id,
        Score.ZERO,
        options.beside(fields, DefinitionKeys.RESOURCE_OPTIONS),
        options.listed(
            fields, id, DefinitionKeys.RESOURCE_OPTIONS.and(DefinitionKeys.CLONE_OPTIONS)));
  }

  /** The keys {@code prefers} and {@code avoids}: nodes and how much. */
  private void wishes(Fields fields, String resource) {
    wishes(fields, resource, "prefers", score -> score);
    wishes(fields, resource, "avoids", Score::negated);
  }

  private void wishes(Fields fields, String resource, String key, UnaryOperator<Score> signed) {
    Optional<Yaml.Mapping> wishes = fields.mapping(key);
    for (Yaml.Entry wish : wishes.map(Yaml.Mapping::entries).orElse(List.of())) {
      if (MissingSpace.told(wish, reading.findings)) {
        continue;
      }
      Optional<NodeName> node = reading.node(wish.key(), wish.position());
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

  /** What the constraint is called that {@code prefers} or {@code avoids} makes. */
  static String wishId(String resource, String key, NodeName node) {
    return resource + "-" + key + "-" + node;
  }

  /** A score above zero; {@code always} and {@code never} where they mean the same as the key. */
  private Optional<Score> wishScore(Yaml.Entry wish, String key) {
    boolean avoid = key.equals("avoids");
    if (avoid && wish.value() instanceof Yaml.Scalar s && s.text().equals("never")) {
      return Optional.of(Score.INFINITY);
    }
    Optional<String> score =
        reading.values.plain(wish.value(), key + " " + wish.key(), new Kind.Preference());
    return score
        .map(Score::parse)
        .filter(found -> {
          boolean good = found.compareTo(Score.ZERO) > 0;
          if (!good) {
            reading.values.wrong(
                wish.value(),
                key + " " + wish.key(),
                "a whole number above zero, or " + (avoid ? "never" : "always"),
                avoid ? "write a number without sign" : "use avoids for nodes that are not wanted");
          }
          return good;
        });
  }
}

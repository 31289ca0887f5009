package ha.pacemaker.importing;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AgentRef;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.pacemaker.cib.Cib;
import ha.pacemaker.cib.CibIds;
import ha.pacemaker.importing.ImportedSets.Pair;
import ha.policy.facts.RemoteNodes;
import ha.policy.options.OptionValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Imports resources, and passes fence devices to {@link ImportedDevices}. */
final class ImportedResources {
  private static final Set<String> STANDARDS = Set.of("ocf", "systemd", "lsb", "service", "fence");

  /** Constraints on later replicas of a bundle are reported as naming an unknown node. */
  private static final int MAX_GUESTS = 1000;

  private final Notes notes;
  private final ImportedSets sets;
  private final ImportedOptions options;

  private final ImportedDevices fence;
  private final Map<ResourceId, ResourceDefinition> taken = new LinkedHashMap<>();
  private final Set<ResourceId> promotable = new HashSet<>();
  private final Set<ResourceId> names = new HashSet<>();
  private final Map<String, SourcePosition> templates = new HashMap<>();

  ImportedResources(
      Notes notes, ImportedSets sets, ImportedOptions options, ImportedDevices fence) {

    this.notes = notes;
    this.sets = sets;
    this.options = options;

    this.fence = fence;
  }

  void take(Collection<ResourceDefinition> definitions) {
    for (ResourceDefinition definition : definitions) {
      resource(definition, false).ifPresent(here -> taken.put(here.id(), here));
    }
    taken.values().forEach(resource -> collect(resource, names));
    templates.forEach((template, position) ->
        notes.changed(
            position,
            "template " + template + " is expanded in each resource that used it",
            "you can define it again under 'templates'"));
  }

  Map<ResourceId, ResourceDefinition> taken() {
    return taken;
  }

  /** The names of all resources, including group members and the children of clones. */
  Set<ResourceId> names() {
    return names;
  }

  /** The promotable resources and their descendants. */
  Set<ResourceId> promotable() {
    return promotable;
  }

  /** The remote nodes and guests that resources define. */
  Set<NodeName> remoteNodes() {
    Set<NodeName> nodes = new TreeSet<>();
    for (ResourceDefinition resource : taken.values()) {
      if (resource instanceof Bundle bundle) {
        for (int i = 0; i < Math.min(bundle.container().replicas(), MAX_GUESTS); i++) {
          nodes.add(CibIds.node(bundle.id() + "-" + i));
        }
      } else {
        resource.primitives().forEach(primitive -> remoteNodes(primitive, nodes));
      }
    }
    return nodes;
  }

  private static void remoteNodes(Primitive primitive, Set<NodeName> into) {
    if (RemoteNodes.connects(primitive.agent())) {
      into.add(CibIds.node(primitive.id().value()));
    }
    primitive.options().stream()
        .flatMap(set -> Stream.ofNullable(set.values().get(OptionNames.Resource.REMOTE_NODE)))
        .forEach(guest -> into.add(CibIds.node(guest)));
  }

  /** Adds the resource and everything in it. */
  private static void collect(ResourceDefinition resource, Set<ResourceId> into) {
    resource.withParts().forEach(part -> into.add(part.id()));
  }

  private Optional<? extends ResourceDefinition> resource(ResourceDefinition r, boolean cloned) {
    return switch (r) {
      case Primitive primitive -> primitive(primitive, cloned);
      case Group group -> group(group, cloned);
      case Clone clone -> clone(clone);
      case Bundle bundle -> Optional.of(bundle(bundle));
    };
  }

  private Optional<Primitive> primitive(Primitive p, boolean cloned) {
    if (ImportedDevices.isOne(p)) {
      fence.add(p);
      return Optional.empty();
    }
    String id = p.id().value();
    p.fromTemplate()
        .ifPresent(t -> templates.putIfAbsent(t, sets.positions().of(t).orElse(p.position())));
    return Optional.of(
        new Primitive(
            p.id(),
            agent(p),
            parameters(p.parameters(), id, p.position()),
            options("resource ", p, cloned),
            utilization(p.utilization(), id, p.position()),
            operations(p),
            Optional.empty(),
            p.position()));
  }

  /** Imports the options of a resource. Notes identify it by {@code kind} and name. */
  private List<AttributeSet> options(String kind, ResourceDefinition r, boolean cloned) {
    var taker = options.ofResource(kind + r.id(), r instanceof Group, cloned);
    return sets.beside(r.options(), r.id() + "-options", Score.ZERO, r.position(), taker);
  }

  private List<AttributeSet> parameters(
      List<AttributeSet> written, String id, SourcePosition place) {
    return sets.alone(written, id + "-with", place, (pair, into) -> parameter(id, pair, into));
  }

  private void parameter(String id, Pair pair, SortedMap<String, String> into) {
    String name = pair.name();
    SourcePosition position = pair.position();
    String good = name.replaceAll("[^A-Za-z0-9_.-]", "_");
    if (ImportedSecrets.isOne(name)) {
      notes.toDo(
          position,
          "the secret " + name + " of resource " + id + " is not imported",
          "use a parameter that takes a file name, if the agent has one");
    } else if (!good.matches("[A-Za-z_].*")) {
      notes.leftOut(position, "'" + name + "' of resource " + id + " is not a valid name");
    } else {
      if (!good.equals(name)) {
        notes.changed(position, "parameter '" + name + "' is " + good + " now", "");
      }
      into.put(good, pair.value());
    }
  }

  /** Capacities of a node or resource. */
  List<AttributeSet> utilization(List<AttributeSet> written, String id, SourcePosition place) {
    return sets.alone(
        written,
        id + "-utilization",
        place,
        (pair, into) -> {
          String text = pair.value().strip();
          if (text.matches("\\d{1,18}")) {
            into.put(pair.name(), Long.toString(Long.parseLong(text)));
          } else {
            notes.leftOut(pair.position(), "utilization " + pair.of(id) + " is not an integer");
          }
        });
  }

  private AgentRef agent(Primitive p) {
    AgentRef agent = p.agent();
    String file = agent.type().substring(agent.type().lastIndexOf('/') + 1);
    String type = file.replaceAll("[^A-Za-z0-9_.@-]", "-");
    boolean ocf = agent.standard().equals("ocf");
    AgentRef here =
        STANDARDS.contains(agent.standard())
            ? new AgentRef(
                agent.standard(),
                ocf ? agent.provider().or(() -> Optional.of("heartbeat")) : Optional.empty(),
                type)
            : new AgentRef("lsb", Optional.empty(), type);
    if (!here.equals(agent)) {
      notes.toDo(
          p.position(),
          "resource "
              + p.id()
              + " uses the agent "
              + agent
              + ", which does not exist; the agent is imported as "
              + here,
          "set the correct agent");
    }
    AgentTrait.REPLACED_BY
        .argument(here.toString())
        .ifPresent(builtIn ->
            notes.suggest(
                p.position(),
                "resource "
                    + p.id()
                    + " keeps the agent "
                    + here
                    + ", but can use the built-in agent "
                    + builtIn,
                "for its parameters, run: hactl agents show " + builtIn));
    return here;
  }

  private List<OperationDefinition> operations(Primitive p) {
    List<OperationDefinition> taken = new ArrayList<>();
    for (OperationDefinition op : p.operations()) {
      List<OperationDefinition> same = p.operations().stream().filter(o -> alike(o, op)).toList();
      String named = "operation " + op.name() + " of resource " + p.id();
      if (!OperationDefinition.NAMES.contains(op.name())) {
        notes.leftOut(op.position(), named + ": the cluster never runs this operation");
      } else if (same.size() > 1 && !op.interval().isZero()) {
        notes.toDo(
            op.position(),
            named + " is defined twice with the same interval, so Pacemaker runs neither",
            "give each of the two operations a different interval");
      } else if (!same.getFirst().equals(op)) {
        notes.leftOut(op.position(), named + " is defined twice; the first definition is used");
      } else {
        taken.add(operation(p, op, named));
      }
    }
    return taken;
  }

  private static boolean alike(OperationDefinition a, OperationDefinition b) {
    return a.name().equals(b.name()) && a.interval().equals(b.interval());
  }

  private OperationDefinition operation(Primitive p, OperationDefinition op, String named) {
    String id = OperationDefinition.standardId(p.id().value(), op.name(), op.interval());

    return new OperationDefinition(
        id,
        op.name(),
        op.interval(),
        sets.beside(
            op.options(),
            id + "-options",
            Score.INFINITY,
            op.position(),
            options.ofOperation(named)),
        parameters(op.parameters(), id, op.position()),
        op.position());
  }

  private Optional<Group> group(Group g, boolean cloned) {
    String id = g.id().value();
    List<Primitive> members =
        g.members().stream().flatMap(member -> primitive(member, cloned).stream()).toList();
    if (members.isEmpty()) {
      String why = g.members().isEmpty() ? " is empty" : " contains only fence devices";
      notes.leftOut(g.position(), "group " + id + why);
      return Optional.empty();
    }
    return Optional.of(
        new Group(
            g.id(),
            members,
            parameters(g.parameters(), id, g.position()),
            options("group ", g, cloned),
            g.position()));
  }

  private Optional<Clone> clone(Clone c) {
    String id = c.id().value();
    Optional<? extends ResourceDefinition> child = resource(c.child(), true);
    if (child.isEmpty()) {
      notes.leftOut(c.position(), "clone " + id + " contains no resource that can be imported");
      return Optional.empty();
    }
    Clone here =
        new Clone(
            c.id(),
            child.get(),
            parameters(c.parameters(), id, c.position()),
            options("clone ", c, true),
            c.position());
    Map<String, String> values = Cib.values(here.options());
    if (OptionValues.flag(values, OptionNames.Resource.PROMOTABLE, false)) {
      collect(here, promotable);
    }
    return Optional.of(here);
  }

  private Bundle bundle(Bundle b) {
    Bundle here =
        new Bundle(
            b.id(),
            b.container(),
            b.network(),
            b.storage(),
            b.child().flatMap(child -> primitive(child, true)),
            options("bundle ", b, true),
            b.position());
    if (b.container().promotedMax() > 0) {
      collect(here, promotable);
    }
    return here;
  }
}

package ha.model.yaml.write;

import ha.model.Durations;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Sizes;
import ha.model.definition.AttributeSet;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ParameterKeys;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.key.Keys;
import ha.model.yaml.read.CloneReader;
import ha.model.yaml.read.OperationReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes resources. */
public final class ResourceWriter {
  private ResourceWriter() {}

  /** The resource's name in the file. A clone uses the name of its child. */
  public static ResourceId name(ResourceDefinition resource) {
    return resource instanceof Clone clone ? clone.child().id() : resource.id();
  }

  static Map<String, Object> resource(ResourceDefinition resource) {
    return switch (resource) {
      case Primitive primitive -> primitive(primitive);
      case Group group -> group(group);
      case Clone clone -> {
        Map<String, Object> map = resource(clone.child());
        copies(map, clone);
        yield map;
      }
      case ResourceDefinition.Bundle bundle -> BundleWriter.bundle(bundle);
    };
  }

  private static Map<String, Object> primitive(Primitive primitive) {
    String id = primitive.id().value();
    Map<String, Object> map =
        new MappingWriter("resource")
            .put("agent", primitive.agent())
            .put("template", primitive.fromTemplate())
            .map();
    parameters(map, primitive.parameters(), id, primitive);
    options(map, primitive.options(), id);
    utilization(map, primitive.utilization(), id);
    map.put("operations", operations(primitive));
    return map;
  }

  /** The model keeps a renamed parameter under its old name, which a file does not show. */
  private static void parameters(
      Map<String, Object> map, List<AttributeSet> sets, String id, ResourceDefinition owner) {
    Keys keys = ParameterKeys.ofAgents(owner.primitives());
    List<AttributeSet> renamed =
        sets.stream()
            .map(set ->
                new AttributeSet(
                    set.id(), set.priority(), set.rule(), keys.withCurrentNames(set.values())))
            .toList();
    SetWriter.values(map, "with", renamed, id + "-with");
  }

  /** The key {@code utilization} of a node or resource. */
  static void utilization(Map<String, Object> map, List<AttributeSet> sets, String owner) {
    SetWriter.values(
        map,
        "utilization",
        sets,
        owner + "-utilization",
        text -> Sizes.read(text).map(Sizes::text).orElse(text));
  }

  private static Map<String, Object> group(Group group) {
    String id = group.id().value();
    Map<String, Object> members = new LinkedHashMap<>();
    group.members().forEach(member -> members.put(member.id().value(), primitive(member)));
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("group", members);
    parameters(map, group.parameters(), id, group);
    options(map, group.options(), id);
    return map;
  }

  static void options(Map<String, Object> map, List<AttributeSet> sets, String id) {
    SetWriter.options(map, sets, id + "-options", Score.ZERO, ResourceWriter::notOfClones);
  }

  /** Clone options that are written inline would be read as options of the enclosing clone. */
  private static boolean notOfClones(SortedMap<String, String> values) {
    return values.keySet().stream()
        .noneMatch(n -> DefinitionKeys.CLONE_OPTIONS.find(n).isPresent());
  }

  private static void copies(Map<String, Object> map, Clone clone) {
    String id = clone.id().value();
    Map<String, Object> body =
        new MappingWriter("clone").put("id", id, CloneReader.standardId(name(clone).value())).map();
    parameters(body, clone.parameters(), id, clone);
    SetWriter.options(
        body, clone.options(), id + "-options", Score.ZERO, ResourceWriter::promotingIfPromotable);
    boolean promotable = "true".equals(body.get(CloneReader.PROMOTABLE));
    if (promotable) {
      body.remove(CloneReader.PROMOTABLE);
    }
    map.put(promotable ? CloneReader.PROMOTABLE : "clone", body.isEmpty() ? "true" : body);
  }

  private static boolean promotingIfPromotable(SortedMap<String, String> values) {
    boolean promoting =
        OptionNames.PROMOTING.stream().anyMatch(option -> values.containsKey(option));
    return !promoting || "true".equals(values.get(CloneReader.PROMOTABLE));
  }

  private static Object operations(Primitive primitive) {
    List<OperationDefinition> operations = primitive.operations();
    if (!neighbours(operations)) {
      return operations.stream().map(operation -> listed(primitive, operation)).toList();
    }
    Map<String, Object> map = new LinkedHashMap<>();
    if (operations.stream().noneMatch(o -> o.name().equals(OperationReader.MONITOR))) {
      map.put(OperationReader.MONITOR, "none");
    }
    Map<String, List<Object>> byName = new LinkedHashMap<>();
    for (OperationDefinition operation : operations) {
      byName
          .computeIfAbsent(operation.name(), name -> new ArrayList<>())
          .add(operation(primitive, operation));
    }
    byName.forEach((name, all) -> map.put(name, all.size() == 1 ? all.getFirst() : all));
    return map;
  }

  /** Whether operations with the same name are adjacent, so that a mapping keeps their order. */
  private static boolean neighbours(List<OperationDefinition> operations) {
    Set<String> left = new HashSet<>();
    String current = "";
    for (OperationDefinition operation : operations) {
      if (!operation.name().equals(current)) {
        left.add(current);
        current = operation.name();
      }
      if (left.contains(current)) {
        return false;
      }
    }
    return true;
  }

  private static Map<String, Object> listed(Primitive resource, OperationDefinition operation) {
    Map<String, Object> map =
        new MappingWriter("listed operation").put("name", operation.name()).map();
    map.putAll(operation(resource, operation));
    return map;
  }

  private static Map<String, Object> operation(Primitive resource, OperationDefinition operation) {
    Duration interval = operation.interval();
    String standard =
        OperationDefinition.standardId(resource.id().value(), operation.name(), interval);
    Map<String, Object> map =
        new MappingWriter("operation").put("id", operation.id(), standard).map();
    if (operation.name().equals(OperationReader.MONITOR) || !interval.isZero()) {
      map.put("interval", Durations.text(interval));
    }
    SetWriter.options(
        map, operation.options(), operation.id() + "-options", Score.INFINITY, values -> true);
    parameters(map, operation.parameters(), operation.id(), resource);
    return map;
  }

  /** Templates are merged when they are read; their names stay, so that they can be used again. */
  static Map<String, Object> templates(List<Primitive> primitives) {
    Map<String, Object> templates = new TreeMap<>();
    primitives.forEach(p -> p.fromTemplate().ifPresent(name -> templates.put(name, Map.of())));
    return templates;
  }
}

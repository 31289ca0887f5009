package ha.model.yaml.read;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.DefinitionKeys;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.read.References.Suffix;
import ha.model.yaml.read.References.Target;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads sets of resources in constraints. */
public record SetReader(ReadContext context) {
  private static final Keys KEYS = DefinitionKeys.of("resource set");

  /** The default ID of a set. {@code index} starts at 0. */
  public static String standardId(String constraint, int index) {
    return constraint + "-set-" + (index + 1);
  }

  /** {@code resources: [a, b.promoted]}, or {@code sets} in full. */
  List<ResourceSet> either(Fields fields, String constraintId) {
    Optional<Yaml> sets = fields.take("sets");
    Optional<Yaml> plain = fields.take("resources");
    if (sets.isPresent() == plain.isPresent()) {
      fields.error(
          sets.isPresent() ? FindingCode.CONFIG_CONFLICTING_KEYS : FindingCode.CONFIG_MISSING_KEY,
          "a ticket constraint has "
              + (sets.isPresent() ? "both 'sets' and 'resources'" : "no resources"),
          "either 'resources' or 'sets'",
          "use the form 'resources: [web, db]'");
      return List.of();
    }
    return sets.isPresent()
        ? sets(fields, "sets", constraintId)
        : grouped(new References(context).all(plain.get(), Suffix.ROLE), constraintId);
  }

  /** One set for each run of consecutive targets with the same role. */
  private static List<ResourceSet> grouped(List<Target> targets, String constraintId) {
    List<ResourceSet> sets = new ArrayList<>();
    List<ResourceId> members = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      members.add(targets.get(i).resource());
      boolean last = i + 1 == targets.size();
      if (last || !targets.get(i + 1).role().equals(targets.get(i).role())) {
        String id = standardId(constraintId, sets.size());
        sets.add(ResourceSet.plain(id, members, targets.get(i).role()));
        members.clear();
      }
    }
    return sets;
  }

  /** Reads the explicit sets under {@code key}. */
  List<ResourceSet> sets(Fields fields, String key, String constraintId) {
    List<ResourceSet> sets = new ArrayList<>();
    for (Yaml item : fields.items(key)) {
      String id = standardId(constraintId, sets.size());
      context.fields(item, "a set of resources", KEYS).ifPresent(set -> sets.add(set(set, id)));
    }
    return sets;
  }

  private ResourceSet set(Fields fields, String standardId) {
    String id = fields.id(standardId);
    References references = new References(context);
    List<Target> targets =
        fields.take("resources").map(all -> references.all(all, Suffix.NONE)).orElse(List.of());
    Optional<Role> role = fields.givenWord("role", Role.class);
    Optional<String> action = fields.given("action");
    for (Target target : targets) {
      String name = target.resource().value();
      role.ifPresent(r -> references.suits(name, Spelling.of(r), target.position()));
      action.ifPresent(a -> references.suits(name, a, target.position()));
    }
    List<ResourceId> members = targets.stream().map(Target::resource).toList();
    return new ResourceSet(
        id,
        members,
        fields.flag("sequential"),
        fields.flag("require-all"),
        role,
        action,
        fields.given("score").map(Score::parse),
        fields.givenWord("kind", OrderingKind.class),
        fields.flag("listed-order"));
  }
}

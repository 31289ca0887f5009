package ha.policy.plan;

import ha.model.definition.MigrationVolumes;
import ha.model.definition.OptionNames;
import ha.policy.facts.Resource;
import ha.policy.options.OptionValues;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The clone variables passed to every operation of an instance, under their OCF names. For example,
 * {@code ocf:linbit:drbd} refuses to run without the instance count.
 */
final class CloneVariables {
  private static final String PREFIX = "OCF_RESKEY_CRM_meta_";

  private CloneVariables() {}

  /** Empty if the primitive is not in a clone. */
  static SortedMap<String, String> of(Resource primitive) {
    SortedMap<String, String> variables = new TreeMap<>();
    if (primitive.cloneOf().isPresent()) {
      variables.put(PREFIX + "clone", Integer.toString(number(primitive)));
      describe(primitive.cloneOf().get(), variables);
    }
    return variables;
  }

  /** The instance number of the primitive or its enclosing group. */
  private static int number(Resource primitive) {
    Resource up = primitive;
    while (up.instance < 0 && up.parent != null) {
      up = up.parent;
    }
    return Math.max(up.instance, 0);
  }

  private static void describe(Resource clone, SortedMap<String, String> variables) {
    variables.put(PREFIX + "clone_max", Integer.toString(clone.limits.all()));
    variables.put(PREFIX + "clone_node_max", Integer.toString(clone.limits.perNode()));
    variables.put(PREFIX + "globally_unique", Boolean.toString(clone.unique));
    variables.put(PREFIX + "notify", Boolean.toString(clone.notify));
    if (clone.promotable) {
      String max = Integer.toString(clone.limits.promoted());
      String nodeMax = Integer.toString(clone.limits.promotedPerNode());
      variables.put(PREFIX + "promoted_max", max);
      variables.put(PREFIX + "promoted_node_max", nodeMax);
      if (OptionValues.flag(clone.options, OptionNames.Resource.PROMOTE_FOR_MIGRATION, false)) {
        variables.put(MigrationVolumes.ENABLED, "true");
      }
      // Legacy names, which released agents still read.
      variables.put(PREFIX + "master_max", max);
      variables.put(PREFIX + "master_node_max", nodeMax);
    }
  }
}

package ha.pacemaker.importing;

import ha.model.definition.DefinitionKeys;
import ha.model.definition.OptionNames;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.pacemaker.cib.CibOptionNames;
import ha.pacemaker.cib.CibPositions;
import ha.pacemaker.importing.ImportedSets.Pair;
import ha.pacemaker.importing.ImportedSets.ValueTaker;
import ha.policy.options.OptionValues;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Imports cluster, resource and operation options. */
record ImportedOptions(Notes notes, CibPositions positions) {
  private static final String OWN = "it is internal to Pacemaker";

  /** The reasons why Pacemaker's cluster options are not imported. */
  private static final Map<String, String> REASONS =
      Map.ofEntries(
          Map.entry("cluster-infrastructure", OWN),
          Map.entry("dc-version", OWN),
          Map.entry("last-lrm-refresh", OWN),
          Map.entry(
              "cluster-recheck-interval",
              "ha evaluates a time-based rule at the exact time when its result changes"),
          Map.entry("have-watchdog", OWN),
          Map.entry(
              "fencing-watchdog-timeout",
              "use 'watchdog-timeout' in each node's had.yaml and 'margin' on the fence device"
                  + " instead"),
          Map.entry("fencing-max-attempts", "a node is fenced at most ten times an hour"),
          Map.entry(
              OptionNames.Cluster.PRIORITY_FENCING_DELAY,
              "the node whose resources have the higher priority fences first; the other node waits"
                  + " for the time set in 'fence-delay'"),
          Map.entry("enable-acl", "ha uses the roles in the 'access' section instead"),
          Map.entry(
              "dc-deadtime", "use 'startup-wait' and 'detection' in the cluster section instead"),
          Map.entry(
              "election-timeout",
              "use 'startup-wait' and 'detection' in the cluster section instead"),
          Map.entry("cluster-delay", "ha does not need synchronized clocks"),
          Map.entry(
              "remove-after-stop", "ha always forgets a removed resource after it has stopped"));

  /** Options that are always true for our groups. */
  private static final Set<String> OF_GROUPS = Set.of("ordered", "collocated");

  private static final String OTHERWISE = "ha has no equivalent";

  /** Imports a cluster option. The cluster name is handled separately. */
  void ofCluster(Pair pair, SortedMap<String, String> into) {
    String name = pair.name();
    Optional<Key> known = DefinitionKeys.CLUSTER_OPTIONS.find(name);
    if (name.equals(OptionNames.Cluster.MIGRATION_LIMIT)
        && pair.value().strip().equals("-1")
        && known.orElseThrow().kind() instanceof Kind.Whole(int _, int maximum, String _)) {
      into.put(name, String.valueOf(maximum));
      notes.changed(
          pair.position(),
          "cluster option " + name + "=-1 means unlimited",
          "the limit is set to the maximum, "
              + maximum
              + "; remove the option to migrate one VM at a time");
    } else if (known.isPresent() && !REASONS.containsKey(name)) {
      taken(known.get(), pair, "cluster").ifPresent(text -> into.put(name, text));
    } else if (!name.equals("cluster-name")) {
      String written = positions.written(pair.set(), name) + "=" + pair.value();
      notes.leftOut(
          pair.position(),
          "cluster option " + written + ": " + REASONS.getOrDefault(name, OTHERWISE));
    }
  }

  /**
   * Imports resource options. Clone options are imported only for cloned resources.
   *
   * @param owner the owner for notes, such as {@code resource web}
   */
  ValueTaker ofResource(String owner, boolean group, boolean cloned) {
    return (pair, into) -> {
      String name = pair.name();
      Optional<Key> ofClone = DefinitionKeys.CLONE_OPTIONS.find(name);
      Optional<Key> known =
          DefinitionKeys.RESOURCE_OPTIONS.find(name).or(() -> ofClone.filter(_ -> cloned));
      if (known.isPresent()) {
        taken(known.get(), pair, owner).ifPresent(text -> into.put(name, text));
      } else if (OF_GROUPS.contains(name) && group) {
        ofGroup(pair, owner);
      } else if (ofClone.isPresent()) {
        notes.leftOut(pair.position(), name + " of " + owner + ": the resource is not a clone");
      } else {
        own(pair, into, owner);
      }
    };
  }

  /** Imports operation options. */
  ValueTaker ofOperation(String owner) {
    return (pair, into) -> {
      String here = pair.name().replace('_', '-');
      Optional<Key> known = DefinitionKeys.OPERATION_OPTIONS.find(here);
      if (known.isPresent()) {
        taken(known.get(), pair, owner).ifPresent(text -> into.put(here, text));
      } else {
        notes.leftOut(
            pair.position(),
            pair.of(owner) + ": operations have no parameters in ha",
            "if the agent needs this parameter, set it under 'with'; parameters under that key"
                + " apply to all operations");
      }
    };
  }

  private void ofGroup(Pair pair, String owner) {
    if (OptionValues.flag(pair.value(), true)) {
      notes.leftOut(
          pair.position(), pair.name() + " of " + owner + ": groups always behave this way");
    } else {
      String how = pair.name().equals("ordered") ? "started in order" : "on one node";
      notes.toDo(
          pair.position(),
          pair.of(owner) + ": members of a group are always " + how,
          "use separate resources with constraints instead");
    }
  }

  /** Our name for the Pacemaker resource option {@code name}. */
  static String renamed(String name) {
    String here = CibOptionNames.resource(name);
    boolean known =
        DefinitionKeys.RESOURCE_OPTIONS.find(here).isPresent()
            || DefinitionKeys.CLONE_OPTIONS.find(here).isPresent();
    return known ? here : Keys.OWN_PREFIX + name;
  }

  private void own(Pair pair, SortedMap<String, String> into, String owner) {
    String name = pair.name();
    if (pair.value().isEmpty() || !name.matches("[A-Za-z0-9_.-]+")) {
      notes.leftOut(pair.position(), "option '" + name + "' of " + owner + " cannot be kept");
      return;
    }
    String here = Keys.OWN_PREFIX + name;
    notes.changed(
        pair.position(),
        pair.of(owner) + " is not a known option",
        "the option is kept as " + here + " for the agent; remove it if it was a mistake");
    into.put(here, pair.value());
  }

  private Optional<String> taken(Key option, Pair pair, String owner) {
    Optional<String> text = ImportedValues.of(option, pair.value());
    if (text.isEmpty()) {
      String said = option.name() + "='" + pair.value() + "' of " + owner;
      notes.leftOut(
          pair.position(),
          said + " is not a valid value",
          "the default applies: " + option.standard());
    }
    return text;
  }
}

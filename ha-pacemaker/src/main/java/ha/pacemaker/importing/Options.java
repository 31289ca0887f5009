package ha.pacemaker.importing;

import ha.model.definition.DefinitionKeys;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.pacemaker.cib.CibOptionNames;
import ha.pacemaker.cib.CibPositions;
import ha.policy.options.OptionValues;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Takes over options. */
final class Options {
  private static final String OWN = "Pacemaker writes it for itself";

  /** Why options of Pacemaker's cluster have no meaning here. */
  private static final Map<String, String> REASONS =
      Map.ofEntries(
          Map.entry("cluster-infrastructure", OWN),
          Map.entry("dc-version", OWN),
          Map.entry("last-lrm-refresh", OWN),
          Map.entry("cluster-recheck-interval", "time rules are followed when they change"),
          Map.entry("have-watchdog", OWN),
          Map.entry(
              "fencing-watchdog-timeout",
              "watchdog-timeout in the nodes' had.yaml, and margin of the fence device, say it"),
          Map.entry("fencing-max-attempts", "a node is fenced at most ten times an hour"),
          Map.entry(
              OptionNames.Cluster.PRIORITY_FENCING_DELAY,
              "the side where what runs is of greater priority has a head start of fence-delay"),
          Map.entry("enable-acl", "who may do what follows from the socket's owner and group"),
          Map.entry("dc-deadtime", "startup-wait and detection under cluster: say it"),
          Map.entry("election-timeout", "startup-wait and detection under cluster: say it"),
          Map.entry("cluster-delay", "clocks of the nodes need not agree"),
          Map.entry("remove-after-stop", "what is deleted is forgotten once it has stopped"));

  /** What groups of ours are anyway. */
  private static final Set<String> OF_GROUPS = Set.of("ordered", "collocated");

  private static final String OTHERWISE = "nothing here corresponds to it";

  private final Notes notes;
  private final CibPositions positions;

  Options(Notes notes, CibPositions positions) {
    this.notes = notes;
    this.positions = positions;
  }

  /** Whose options they are, for notes: {@code resource 'web'}. */
  record Owner(String name, boolean isGroup, SourcePosition position) {
    Owner(String name, SourcePosition position) {
      this(name, false, position);
    }
  }

  /** Takes options of the cluster; its name is none of them. */
  ImportedSets.ValueTaker ofCluster(SourcePosition place) {
    return (from, name, value, into) -> {
      if (name.equals("cluster-name")) {
        return;
      }
      Optional<Key> known = DefinitionKeys.CLUSTER_OPTIONS.find(name);
      SourcePosition position = positions.pair(from.id(), name).orElse(place);
      if (known.isPresent() && !REASONS.containsKey(name)) {
        taken(known.get(), value, position, "cluster").ifPresent(text -> into.put(name, text));
      } else {
        notes.leftOut(
            position,
            "cluster option "
                + positions.written(from.id(), name)
                + "="
                + value
                + ": "
                + REASONS.getOrDefault(name, OTHERWISE),
            "");
      }
    };
  }

  /** Takes options of a resource; of those of clones only where they mean something. */
  ImportedSets.ValueTaker ofResource(Owner owner, boolean cloned) {
    return (from, name, value, into) -> {
      SourcePosition position = positions.pair(from.id(), name).orElse(owner.position());
      Optional<Key> known = DefinitionKeys.RESOURCE_OPTIONS.find(name);
      Optional<Key> ofClone = DefinitionKeys.CLONE_OPTIONS.find(name);
      if (known.isPresent() || (ofClone.isPresent() && cloned)) {
        taken(known.or(() -> ofClone).get(), value, position, owner.name())
            .ifPresent(text -> into.put(name, text));
      } else if (OF_GROUPS.contains(name) && owner.isGroup()) {
        ofGroup(name, value, position, owner);
      } else if (ofClone.isPresent()) {
        notes.leftOut(position, name + " of " + owner.name() + ": it is no clone", "");
      } else {
        own(name, value, position, into, owner);
      }
    };
  }

  /** Takes options of an operation. */
  ImportedSets.ValueTaker ofOperation(Owner owner) {
    return (from, name, value, into) -> {
      String here = name.replace('_', '-');
      Optional<Key> known = DefinitionKeys.OPERATION_OPTIONS.find(here);
      SourcePosition position = positions.pair(from.id(), name).orElse(owner.position());
      if (known.isPresent()) {
        taken(known.get(), value, position, owner.name()).ifPresent(text -> into.put(here, text));
      } else {
        notes.leftOut(
            position,
            name + "=" + value + " of " + owner.name() + ": an operation has no parameters here",
            "if the agent needs it, write it under with, for all operations");
      }
    };
  }

  private void ofGroup(String name, String value, SourcePosition position, Owner owner) {
    if (OptionValues.flag(value, true)) {
      notes.leftOut(position, name + " of " + owner.name() + ": every group is that", "");
    } else {
      notes.toDo(
          position,
          name
              + "="
              + value
              + " of "
              + owner.name()
              + ": members of a group are always "
              + (name.equals("ordered") ? "started in order" : "on one node"),
          "make them single resources with the constraints that you want");
    }
  }

  /** What an option of a resource is called here, if it was called {@code name} by Pacemaker. */
  static String renamed(String name) {
    String here = CibOptionNames.resource(name);
    boolean known =
        DefinitionKeys.RESOURCE_OPTIONS.find(here).isPresent()
            || DefinitionKeys.CLONE_OPTIONS.find(here).isPresent();
    return known ? here : Keys.OWN_PREFIX + name;
  }

  private void own(
      String name,
      String value,
      SourcePosition position,
      SortedMap<String, String> into,
      Owner owner) {
    if (value.isEmpty() || !name.matches("[A-Za-z0-9_.-]+")) {
      notes.leftOut(position, "option '" + name + "' of " + owner.name() + " cannot be kept", "");
      return;
    }
    String here = Keys.OWN_PREFIX + name;
    notes.changed(
        position,
        name + "=" + value + " of " + owner.name() + " is no option that the cluster knows",
        "kept as " + here + " for the agent; remove it if it was a slip");
    into.put(here, value);
  }

  private Optional<String> taken(Key option, String value, SourcePosition position, String owner) {
    Optional<String> text = Spellings.of(option, value);
    if (text.isEmpty()) {
      notes.leftOut(
          position,
          option.name() + "='" + value + "' of " + owner + " says nothing that can be understood",
          "it is now as if it were not there: " + option.standard());
    }
    return text;
  }
}

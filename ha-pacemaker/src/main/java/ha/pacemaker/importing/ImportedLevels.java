package ha.pacemaker.importing;

import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.FencingLevel;
import ha.model.definition.FencingLevel.Target;
import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The levels in which fence devices are used. */
record ImportedLevels(Notes notes, ImportedDevices devices) {
  private static final int MAX_LEVELS = 9;

  /** The levels of all nodes: from the topology, or else one level per device. */
  List<FencingLevel> of(List<FencingLevel> topology, Collection<NodeName> nodes) {
    List<FencingLevel> others = new ArrayList<>();
    SortedMap<NodeName, SortedMap<Integer, List<DeviceId>>> ofNodes = new TreeMap<>();
    SortedMap<NodeName, SourcePosition> places = new TreeMap<>();
    for (FencingLevel level : topology) {
      List<DeviceId> known = known(level);
      if (known.isEmpty()) {
        continue;
      }
      if (level.target() instanceof Target.Node of && nodes.contains(of.name())) {
        ofNodes
            .computeIfAbsent(of.name(), n -> new TreeMap<>())
            .computeIfAbsent(level.index(), i -> new ArrayList<>())
            .addAll(known);
        places.putIfAbsent(of.name(), level.position());
      } else if (level.target() instanceof Target.Node of) {
        notes.leftOut(
            level.position(), "fencing level for node " + of.name() + ", which is not defined");
      } else if (level.index() < 1 || level.index() > MAX_LEVELS) {
        notes.leftOut(level.position(), "fencing level " + level.index(), "levels are 1 to 9");
      } else {
        others.add(new FencingLevel(level.target(), level.index(), known, level.position()));
      }
    }
    if (others.isEmpty()) {
      nodes.forEach(node -> ofNodes.computeIfAbsent(node, this::usual));
    }
    List<FencingLevel> levels = new ArrayList<>();
    ofNodes.forEach((node, byIndex) ->
        levels.addAll(numbered(node, byIndex, places.getOrDefault(node, SourcePosition.NONE))));
    levels.addAll(others);
    return levels;
  }

  private List<DeviceId> known(FencingLevel level) {
    List<DeviceId> known = new ArrayList<>();
    for (DeviceId device : level.devices()) {
      if (devices.devices().containsKey(device)) {
        known.add(device);
      } else {
        notes.leftOut(
            level.position(),
            "device " + device + " in a fencing level: the device does not exist");
      }
    }
    return known;
  }

  /** Each device that can fence the node, the one with the greatest priority first. */
  private SortedMap<Integer, List<DeviceId>> usual(NodeName node) {
    SortedMap<Integer, List<DeviceId>> levels = new TreeMap<>();
    devices.uses().stream()
        .filter(use -> use.isFor(node))
        .sorted(Comparator.comparingInt(ImportedDevices.Use::priority).reversed())
        .forEach(use -> levels.put(levels.size() + 1, List.of(use.device())));
    return levels;
  }

  private List<FencingLevel> numbered(
      NodeName node, SortedMap<Integer, List<DeviceId>> byIndex, SourcePosition place) {
    List<FencingLevel> levels = new ArrayList<>();
    for (List<DeviceId> devices : byIndex.values()) {
      if (levels.size() == MAX_LEVELS) {
        notes.leftOut(
            place,
            "the remaining fence devices of node " + node,
            "ha tries at most 9 fencing levels");
        break;
      }
      levels.add(new FencingLevel(new Target.Node(node), levels.size() + 1, devices, place));
    }
    return levels;
  }
}

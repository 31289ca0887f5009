package ha.setup;

import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.PairTopology;
import ha.model.definition.TakeoverWindow;
import java.util.ArrayList;
import java.util.List;

/** Names the rules for two servers that end when a third one joins. */
final class PairRules {
  private PairRules() {}

  /** Empty unless the cluster is a pair. */
  static List<String> ending(Definitions pair, String third) {
    if (!PairTopology.isPair(pair)) {
      return List.of();
    }
    List<String> rules = new ArrayList<>();
    rules.add(
        pair.witnesses().isEmpty()
            ? "One server can no longer run alone: two of the three must be online and connected."
            : "One server and the witness can no longer run alone: three of the four nodes must be"
                + " online. Remove the witness afterward, so that two servers are enough.");
    if (pair.witnesses().isEmpty()) {
      rules.add("After a split, only the majority fences, so 'fence-delay' no longer applies.");
    }
    if (TakeoverWindow.of(pair).isPresent()) {
      rules.add(
          "The takeover window ends: if a lost server cannot be fenced, the VMs that have a replica"
              + " on it cannot write until you confirm that it is off.");
    }
    if (pair.fenceDevices().values().stream()
        .anyMatch(device -> device.has(DeviceTrait.SELF_FENCING))) {
      rules.add(
          "The setup gives %s only its BMC as a fence device, and no watchdog or fence disk."
              .formatted(third));
    }
    return List.copyOf(rules);
  }
}

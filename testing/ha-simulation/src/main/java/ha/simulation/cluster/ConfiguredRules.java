package ha.simulation.cluster;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.MemoryBudget;
import ha.model.definition.OptionNames;
import ha.model.yaml.syntax.YamlEdit;
import ha.simulation.time.Dice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The placement rules of the typed VMs in a configuration. Every VM counts as 1 GiB, so a server's
 * capacity is a number of VMs.
 */
public record ConfiguredRules(Definitions definitions) {
  private static final long GIB = 1L << 30;

  /** Replaces all rules by random ones, which two servers can always satisfy. */
  public static String randomized(String yaml, Definitions read, Dice dice) {
    List<String> vms =
        new ArrayList<>(read.vms().keySet().stream().map(ResourceId::value).toList());
    Collections.rotate(vms, dice.below(vms.size()));
    List<String> rules = new ArrayList<>();
    boolean together = false;
    for (int i = 1; i < vms.size(); i++) {
      String kind = dice.pick(List.of("apart", "apart", "together", ""));
      String score = dice.pick(List.of("", "", ", score: 500"));
      if (!kind.isEmpty()) {
        rules.add("{%s: [%s, %s]%s}".formatted(kind, vms.get(i - 1), vms.get(i), score));
        together |= kind.equals("together");
      }
    }
    String text = YamlEdit.set(yaml, List.of("constraints"), rules.toString());
    int room = together || dice.chance(0.5) ? vms.size() : vms.size() - 1;
    for (NodeName server : read.servers()) {
      text =
          YamlEdit.set(
              text, List.of("nodes", server.value(), "utilization"), "{memory: " + room + "GiB}");
    }
    for (String vm : vms) {
      String prefers = dice.chance(0.25) ? dice.pick(read.servers()) + ": 200" : "";
      text = YamlEdit.set(text, List.of("vms", vm, "utilization"), "{memory: 1GiB}");
      text = YamlEdit.set(text, List.of("vms", vm, "prefers"), "{" + prefers + "}");
      text = YamlEdit.set(text, List.of("vms", vm, "priority"), dice.pick(List.of("0", "0", "10")));
    }
    return text;
  }

  /** The VMs that must not run on the same server as this one. */
  public List<String> apartFrom(String vm) {
    return partners(vm, false);
  }

  public List<String> togetherWith(String vm) {
    return partners(vm, true);
  }

  private List<String> partners(String vm, boolean together) {
    return definitions
        .constraints(Constraint.Colocation.class)
        .filter(c -> together ? c.score().isInfinite() : c.score().isMinusInfinite())
        .map(c -> List.of(c.dependent().resource(), c.with().resource()))
        .filter(pair ->
            pair.contains(new ResourceId(vm)) && definitions.vms().keySet().containsAll(pair))
        .flatMap(List::stream)
        .map(ResourceId::value)
        .filter(other -> !other.equals(vm))
        .toList();
  }

  /** The number of VMs that fit on the server. */
  public long room(NodeName server) {
    return new MemoryBudget(definitions, Map.of()).capacity(server).orElse(Long.MAX_VALUE) / GIB;
  }

  public int priority(String vm) {
    return Optional.ofNullable(definitions.resources().get(new ResourceId(vm)))
        .flatMap(resource -> AttributeSet.first(resource.options(), OptionNames.Resource.PRIORITY))
        .map(Integer::parseInt)
        .orElse(0);
  }

  public List<String> vms() {
    return definitions.vms().keySet().stream().map(ResourceId::value).toList();
  }
}

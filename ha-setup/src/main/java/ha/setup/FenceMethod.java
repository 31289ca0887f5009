package ha.setup;

import ha.fencing.FenceTopology;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.PairTopology;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The first fencing level that the setup gives a server. */
public enum FenceMethod {
  BMC,
  OUTLETS,
  /** Needs a NAS or a witness. */
  WATCHDOG;

  /** The method of a server that is already configured; empty if it has no fence device. */
  public static Optional<FenceMethod> of(Definitions definitions, String server) {
    NodeDefinition node = definitions.nodes().get(new NodeName(server));
    List<List<DeviceId>> levels = FenceTopology.levels(definitions, new NodeName(server));
    if (node == null || levels.isEmpty()) {
      return Optional.empty();
    }
    if (!PairTopology.hasPowerLevel(definitions, node)) {
      return Optional.of(WATCHDOG);
    }
    return Optional.of(levels.getFirst().contains(OutletQuestions.device(server)) ? OUTLETS : BMC);
  }

  /** The method as a user types it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Explains the methods, and asks for one. */
  public static FenceMethod ask(SetupQuestions questions, FenceMethod usual) throws SetupFailure {
    if (!questions.prepared()) {
      List.of(
              "Before its VMs restart elsewhere, a failed server must be powered off or reset"
                  + " (fenced):",
              "  bmc       through its management controller, such as iLO or iDRAC (recommended)",
              "  outlets   through a switched power outlet",
              "  watchdog  by its own hardware watchdog; this needs a NAS or a third computer")
          .forEach(questions.dialogue()::say);
    }
    String answer = questions.ask("fencing", usual.word(), _ -> "");
    return valueOf(answer.toUpperCase(Locale.ROOT));
  }
}

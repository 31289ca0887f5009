package ha.core.api.config;

import ha.agents.guest.OpenListeners;
import ha.core.api.view.ApiView;
import ha.model.definition.Definitions;
import ha.model.yaml.syntax.Finding;
import java.util.ArrayList;
import java.util.List;

/** Warnings about valid settings that expose a guest. */
final class RiskWarnings {
  private RiskWarnings() {}

  /** Omits the risks of the active configuration, so that {@code --strict} keeps accepting it. */
  static List<Finding> added(ApiView view, Definitions next) {
    List<Finding> found = all(next);
    view.definitions().ifPresent(now -> found.removeAll(all(now)));
    return found;
  }

  private static List<Finding> all(Definitions definitions) {
    List<Finding> found = new ArrayList<>();
    for (String text : OpenListeners.warnings(definitions)) {
      found.add(
          RemovalWarnings.warning(ApplyWarning.VM_OPENED_TO_NETWORK, text, OpenListeners.FIX));
    }
    return found;
  }
}

package ha.core.api.config;

import ha.agents.vm.VmParameters;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.SourcePosition;
import ha.model.yaml.syntax.Finding;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds link changes that running daemons do not apply. Both ends of a link keep their startup
 * values, so a node that restarts with the new values cannot reach the others.
 */
public final class LinkChanges {
  /**
   * The procedure to apply such changes. It needs maintenance mode, or all resources would stop.
   * With three or more nodes, the last ones lose quorum, and their watchdogs reset them if they
   * still run resources.
   */
  public static final String RESTART =
      "run 'hactl maintenance on'; stop the daemon on all nodes (with three or more nodes, stop it"
          + " last on the nodes that run no resources); start the daemon on all nodes; run 'hactl"
          + " maintenance off'";

  private LinkChanges() {}

  /** Warnings for the changes that require a restart of all daemons. */
  static List<Finding> needingRestart(Definitions now, Definitions next) {
    List<Finding> findings = new ArrayList<>();
    if (now.cluster().port() != next.cluster().port()) {
      findings.add(
          warning(
              SourcePosition.NONE,
              "port "
                  + next.cluster().port()
                  + " takes effect only after all daemons are restarted"));
    }
    next.nodes()
        .forEach((name, node) -> {
          NodeDefinition before = now.nodes().get(name);
          if (before != null && !before.links().equals(node.links())) {
            findings.add(
                warning(
                    node.position(),
                    "the new links of "
                        + name
                        + " take effect only after all daemons are restarted"));
            before.links().stream()
                .filter(old -> !node.links().contains(old))
                .forEach(old -> findings.addAll(usersOf(name + "=" + old, next)));
          }
        });
    return findings;
  }

  /** Only the default of {@code migration-hosts} follows the links. */
  private static List<Finding> usersOf(String host, Definitions next) {
    return next.primitives().stream()
        .filter(vm ->
            List.of(
                    AttributeSet.first(vm.parameters(), VmParameters.HOSTS)
                        .orElse("")
                        .split("[,\\s]+", -1))
                .contains(host))
        .map(vm ->
            new Finding(
                ApplyWarning.MIGRATION_HOST_OUTDATED,
                Finding.Severity.WARNING,
                vm.position(),
                vm.id() + " still migrates through the former link " + host,
                "",
                "change 'migration-hosts' too, and afterward run: hactl vm setup-ssh " + vm.id()))
        .toList();
  }

  private static Finding warning(SourcePosition position, String message) {
    return new Finding(
        ApplyWarning.RESTART_REQUIRED,
        Finding.Severity.WARNING,
        position,
        message + "; if you restart only one daemon, it cannot reach the others",
        "",
        RESTART);
  }
}

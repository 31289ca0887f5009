package ha.daemon.api.config;

import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.SourcePosition;
import ha.model.yaml.syntax.Finding;
import java.util.ArrayList;
import java.util.List;

/**
 * What of new definitions the daemons that run do not take over: both ends of a link keep what they
 * began with. A node that restarts later uses the new values, and does not find the others.
 */
public final class LinkChanges {
  /**
   * How people bring them into force. In maintenance, for else all that runs would be stopped. Of
   * three or more nodes the last are left without quorum, and reset by their watchdogs if something
   * still runs there.
   */
  public static final String RESTART =
      "run 'hactl maintenance on'; stop the daemon on all nodes (with three or more nodes, stop it"
          + " last on the nodes that run no resources); start the daemon on all nodes; run 'hactl"
          + " maintenance off'";

  private LinkChanges() {}

  /** What needs a restart of all daemons, for whoever applies it. */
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
          }
        });
    return findings;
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

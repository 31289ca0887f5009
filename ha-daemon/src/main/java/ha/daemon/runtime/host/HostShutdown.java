package ha.daemon.runtime.host;

import ha.api.ShutdownResult;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Completes a cluster shutdown after the daemon has stopped. Used by the loop's thread only. */
public final class HostShutdown {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  private boolean requested;
  private boolean powerOff;
  private boolean left;

  public void request(boolean withPowerOff) {
    requested = true;
    powerOff = withPowerOff;
  }

  /** The daemon has left the cluster cleanly. */
  public void left() {
    left = true;
  }

  /**
   * Powers off the server if that was requested, and leaves the result for {@code hactl}.
   *
   * @param active the resources that may still run on this node
   */
  public void complete(NodeConfig config, Set<ResourceId> active) {
    if (!requested) {
      return;
    }
    boolean ok = left && active.isEmpty();
    String text =
        config.node() + (left ? " has left the cluster" : " did not complete the cluster shutdown");
    if (!active.isEmpty()) {
      text += "; not stopped: " + Phrases.list(active);
    }
    if (powerOff) {
      try {
        DaemonUnit.powerOffHost();
        text += "; the server is powering off";
      } catch (IOException e) {
        ok = false;
        text += "; power off the server manually, because " + e.getMessage();
      }
    }
    LOG.atLevel(ok ? Level.INFO : Level.ERROR).log(text);
    try {
      new ShutdownResult(ok, text).write(config.socket());
    } catch (IOException e) {
      LOG.warn("cannot write the result of the shutdown: {}", e.toString());
    }
  }
}

package ha.daemon.runtime.host;

import ha.agents.command.MonoClock;
import ha.api.ShutdownResult;
import ha.model.MonoTime;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.ledger.ShutdownRequest;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Completes a cluster shutdown after the daemon has stopped. Used by the loop's thread only. */
public final class HostShutdown {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  private final NodeConfig config;
  private final PowerOffMarker marker;
  private CompletableFuture<?> marked = CompletableFuture.completedFuture(true);
  private boolean requested;
  private boolean powerOff;
  private boolean left;

  public HostShutdown(NodeConfig config) {
    this.config = config;
    this.marker =
        new PowerOffMarker(
            config.runDirectory().resolve("power-off"), Path.of("/proc/sys/kernel/random/boot_id"));
  }

  /** The shutdown that a crashed daemon has left unfinished, with its original deadline. */
  public Optional<ShutdownRequest> interrupted() {
    return marker.timeLeft(MonoClock.SYSTEM.now()).map(left -> new ShutdownRequest(left, true));
  }

  public boolean isRequested() {
    return requested;
  }

  public void request(Optional<MonoTime> powerOffAt) {
    requested = true;
    powerOff = powerOffAt.isPresent();
    if (powerOff) {
      marked = marked.thenRunAsync(() -> marker.set(powerOffAt.get()), Thread::startVirtualThread);
    }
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
  public void complete(Set<ResourceId> active) {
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
    marked.thenRun(marker::clear).join();
    LOG.atLevel(ok ? Level.INFO : Level.ERROR).log(text);
    try {
      new ShutdownResult(ok, text).write(config.socket());
    } catch (IOException e) {
      LOG.warn("cannot write the result of the shutdown: {}", e.toString());
    }
  }
}

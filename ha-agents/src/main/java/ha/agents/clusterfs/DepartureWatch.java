package ha.agents.clusterfs;

import ha.agents.AgentCall;
import ha.agents.ClusterView;
import ha.agents.Watch;
import ha.agents.clusterfs.O2cbKernel.Region;
import ha.agents.command.Pause;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies OCFS2 that a node is off, so that it need not wait for {@code dead-after}.
 *
 * <p>O2CB considers a node dead when its heartbeat times out, or when its block on the disk shows
 * that it has left (measured; see {@code o2hb_check_slot} in Linux). This class writes such a block
 * for a node that is confirmed off. The other nodes then evict it from the lock manager and replay
 * its journal as usual.
 *
 * <p>The block is written only if the current cluster state shows the node as off, and the block
 * has not changed for more than two heartbeats. A node that still writes heartbeats is not off,
 * whatever a fence device reported. If the notification fails, OCFS2 waits for its timeout.
 */
final class DepartureWatch implements Watch {
  private static final Logger LOG = LoggerFactory.getLogger(DepartureWatch.class);

  /** How long the block must stay unchanged. A node writes a heartbeat every two seconds. */
  static final Duration SILENCE = Duration.ofSeconds(5);

  /** A disk that suspends I/O cannot be read until fencing is confirmed, so retries are needed. */
  private static final int ATTEMPTS = 5;

  /**
   * The maximum age of the cluster state when the block is written. A returning node must join and
   * then mount, for which O2CB alone needs two heartbeats. A writer that is delayed for longer must
   * not write. CPU starvation of a minute has been observed.
   */
  static final Duration FRESH = Duration.ofSeconds(3);

  private final AgentCall call;
  private final String cluster;
  private final O2cbKernel kernel;
  private final ClusterView view;
  private final Path scratch;
  private final Duration silence;
  private final Duration fresh;
  private final AtomicInteger attended = new AtomicInteger();
  private final ReentrantLock one = new ReentrantLock();
  private volatile boolean closed;

  DepartureWatch(
      AgentCall call,
      String cluster,
      O2cbKernel kernel,
      ClusterView view,
      Path scratch,
      Duration silence,
      Duration fresh) {
    this.call = call;
    this.cluster = cluster;
    this.kernel = kernel;
    this.view = view;
    this.scratch = scratch;
    this.silence = silence;
    this.fresh = fresh;
  }

  /** True if no notification is pending. */
  boolean isIdle() {
    return attended.get() == 0;
  }

  @Override
  public void nodeIsOff(NodeName node) {
    attended.incrementAndGet();
    Thread.ofVirtual().name("o2cb-departure-" + node).start(() -> attend(node));
  }

  /**
   * Handles nodes that were already off when the watch began, for example if the daemon restarted
   * while OCFS2 kept running.
   */
  void catchUp() {
    attended.incrementAndGet();
    Thread.ofVirtual()
        .name("o2cb-departures")
        .start(() -> {
          try {
            SortedMap<NodeName, Standing> nodes = view.facts().nodes();
            for (int attempt = 1; attempt < ATTEMPTS && nodes.isEmpty() && !closed; attempt++) {
              Pause.of(silence);
              nodes = view.facts().nodes();
            }
            nodes.forEach((node, standing) -> {
              if (ClusterView.isOff(standing)) {
                nodeIsOff(node);
              }
            });
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } finally {
            attended.decrementAndGet();
          }
        });
  }

  @Override
  public void close() {
    closed = true;
  }

  private void attend(NodeName node) {
    one.lock();
    try {
      for (int attempt = 1; attempt <= ATTEMPTS && !closed; attempt++) {
        try {
          tell(node);
          return;
        } catch (IOException e) {
          LOG.warn(
              "Could not notify OCFS2 that {} is powered off (attempt {} of {}); without the"
                  + " notification OCFS2 waits for the dead-after timeout: {}",
              node,
              attempt,
              ATTEMPTS,
              e.getMessage());
          Pause.of(silence);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      attended.decrementAndGet();
      one.unlock();
    }
  }

  private void tell(NodeName node) throws IOException, InterruptedException {
    OptionalInt number = kernel.number(cluster, node.value());
    if (number.isEmpty() || node.equals(call.node())) {
      return;
    }
    for (Region region : kernel.beating(cluster)) {
      tell(node, number.getAsInt(), region);
    }
  }

  private void tell(NodeName node, int number, Region region)
      throws IOException, InterruptedException {
    Path device = kernel.system().resolve("dev").resolve(region.device());
    HeartbeatDisk disk = new HeartbeatDisk(call, region, device, scratch);
    HeartbeatBlock first = disk.read(number);
    if (!first.isOf(number) || first.hasLeft()) {
      LOG.info("{} was not using {} when it was powered off", node, region.device());
      return;
    }
    Pause.of(silence);
    HeartbeatBlock last = disk.read(number);
    if (last.sequence() != first.sequence() || last.generation() != first.generation()) {
      LOG.error(
          "{} is reported as powered off but still writes heartbeats to {}, so OCFS2 is not"
              + " notified. Check whether its fence device controls a different server",
          node,
          region.device());
      return;
    }
    MonoTime until = call.clock().now().plus(fresh);
    if (!isStillOff(node)) {
      LOG.info("OCFS2 is not notified about {}, because that node is rejoining", node);
      return;
    }
    if (!call.clock().now().before(until)) {
      throw new IOException("timed out while confirming that the node is still powered off");
    }
    disk.write(number, last.afterLeaving(), until);
    LOG.info(
        "Notified OCFS2 on {} that {} is powered off, so recovery can start immediately",
        region.device(),
        node);
  }

  private boolean isStillOff(NodeName node) throws IOException {
    Standing standing = view.facts().nodes().get(node);
    if (standing == null) {
      throw new IOException("could not confirm that the node is still powered off");
    }
    return ClusterView.isOff(standing);
  }
}

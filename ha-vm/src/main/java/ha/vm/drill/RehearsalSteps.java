package ha.vm.drill;

import ha.agents.Operation;
import ha.agents.command.MonoClock;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.RehearsalDetail;
import ha.model.volume.ManagedVolume;
import ha.storage.host.RehearsalReplica;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;

/** One node's work on the test VM and its volume. {@link RehearsalKeeper} runs it. */
public final class RehearsalSteps {
  static final NodeHandlers<NodeStep> HANDLERS =
      new NodeHandlers<NodeStep>(run -> run)
          .on(JobAction.REHEARSAL_CREATE, run -> keeper(run).create(run.job()))
          .on(JobAction.REHEARSAL_CONNECT, step(s -> s.replica.connect()))
          .on(JobAction.REHEARSAL_PROMOTE, step(RehearsalSteps::promoteAlone))
          .on(JobAction.REHEARSAL_START, step(RehearsalSteps::start))
          .on(JobAction.REHEARSAL_PREPARE, step(s -> s.replica.promoteBesidePeer()))
          .on(JobAction.REHEARSAL_MIGRATE, step(s -> s.perform(Operation.MIGRATE_TO)))
          .on(JobAction.REHEARSAL_ARRIVE, step(RehearsalSteps::arrive))
          .on(JobAction.REHEARSAL_STOP, step(RehearsalSteps::stopGuest))
          .on(JobAction.REHEARSAL_CLEAN_UP, run -> keeper(run).cleanUp());

  /** Exists while the kernel may be waiting for the handler, which outlives a crashed daemon. */
  private static final String PROMOTING = "/run/had/rehearsal-promoting";

  /** After this time, drbdadm exits without waiting for the kernel. */
  private static final Duration DRBDADM_TIMEOUT = Duration.ofMinutes(2);

  /** The operations of the test VM's agent. */
  @FunctionalInterface
  public interface GuestOperations {
    void perform(Operation operation, RehearsalDetail detail, NodeName peer)
        throws IOException, InterruptedException;
  }

  final RehearsalReplica replica;
  private final StorageHost host;
  private final GuestOperations guest;
  private final RehearsalDetail detail;
  private final NodeName peer;

  RehearsalSteps(NodeName self, StorageHost host, GuestOperations guest, JobPlan plan) {
    this.host = host;
    this.guest = guest;
    ManagedVolume volume = plan.volumes().getFirst();
    replica = new RehearsalReplica(host, volume, self);
    detail = plan.detail(RehearsalDetail.class).orElseThrow();
    peer = volume.peerOf(volume.on(self).orElseThrow()).node();
  }

  private static RehearsalKeeper keeper(NodeStep run) {
    return run.service(RehearsalKeeper.class);
  }

  private static NodeHandlers.NodeWork<NodeStep> step(NodeHandlers.NodeWork<RehearsalSteps> work) {
    return run -> keeper(run).run(work);
  }

  void create() throws IOException, InterruptedException {
    replica.create(DrillGuest.silentImage(detail.vm().hypervisor()));
  }

  private void promoteAlone() throws IOException, InterruptedException {
    awaitEarlierPromotion();
    StorageTools.runToCompletion(() -> {
      host.write(PROMOTING, "");
      MonoTime timeout = MonoClock.SYSTEM.now().plus(DRBDADM_TIMEOUT);
      try {
        replica.promoteAlone();
      } finally {
        if (MonoClock.SYSTEM.now().before(timeout)) {
          host.delete(PROMOTING);
        }
      }
    });
  }

  /** A command that waits behind a promotion can block DRBD's commands for all other volumes. */
  private void awaitEarlierPromotion() throws IOException, InterruptedException {
    if (host.read(PROMOTING).isPresent()) {
      Thread.sleep(RehearsalReplica.MAX_PROMOTION);
      host.delete(PROMOTING);
    }
  }

  private void start() throws IOException, InterruptedException {
    replica.promote();
    perform(Operation.START);
    replica.awaitWrite();
  }

  private void arrive() throws IOException, InterruptedException {
    perform(Operation.MIGRATE_FROM);
    replica.awaitWrite();
  }

  private void stopGuest() throws IOException, InterruptedException {
    perform(Operation.STOP);
    replica.demote();
  }

  /** Leaves only the logical volume. */
  void stopAll() throws IOException, InterruptedException {
    awaitEarlierPromotion();
    replica.stop(() -> perform(Operation.STOP));
  }

  private void perform(Operation operation) throws IOException, InterruptedException {
    guest.perform(operation, detail, peer);
  }
}

package ha.simulation.world;

import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LastMan;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.MemoryDisk;
import ha.membership.ledger.Meta;
import ha.simulation.time.Dice;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Performs one daemon's disk writes sequentially, each with a delay. */
final class SimulatedDisk {
  private final World world;
  private final SimulatedDaemon daemon;
  private final LedgerStore store;
  private final Dice dice;
  private final Deque<AgreementEffect.Persist> waiting = new ArrayDeque<>();
  private boolean busy;
  private long writes;
  private Optional<LastMan> lastMan;

  SimulatedDisk(World world, SimulatedDaemon daemon, LedgerStore store, Dice dice) {
    this.world = world;
    this.daemon = daemon;
    this.store = store;
    this.dice = dice;
    this.lastMan = store.durable().meta().lastMan();
  }

  /** Whether the stored last-man record was written since this boot. */
  boolean hasCurrentLastMan() {
    return daemon.machine().runDirectory().isCurrent(lastMan);
  }

  void persist(AgreementEffect.Persist effect) {
    waiting.add(effect);
    if (world.has(Weakness.DISK_ANSWERS_EARLY)) {
      daemon.later(
          Duration.ZERO,
          () ->
              daemon.step(
                  new CoreEvent.ForAgreement(new AgreementEvent.Persisted(effect.ticket()))));
    }
    if (!busy) {
      begin();
    }
  }

  private void begin() {
    busy = !waiting.isEmpty();
    if (busy) {
      Duration span = Duration.ofNanos(dice.between(200_000, 6_000_000));
      long write = ++writes;
      world.timeline().after(span.plus(daemon.machine().diskDelay()), () -> perform(write));
    }
  }

  /** Completes the current write immediately, because the disk is no longer slow. */
  void hurry() {
    if (busy) {
      perform(writes);
    }
  }

  private void perform(long write) {
    if (daemon.isDead() || write != writes || !busy) {
      return;
    }
    AgreementEffect.Persist effect = waiting.remove();
    if (effect.write() instanceof DiskWrite.SaveMeta(Meta meta)
        && !meta.lastMan().equals(lastMan)) {
      lastMan = meta.lastMan();
      daemon.machine().runDirectory().storing(lastMan);
    }
    if (effect.write() instanceof DiskWrite.SaveMeta(Meta meta)
        && !meta.writtenAlone().equals(store.durable().meta().writtenAlone())) {
      daemon.machine().runDirectory().wroteAlone = true;
    }
    try {
      store.perform(effect.write());
      if (!world.has(Weakness.DISK_ANSWERS_EARLY)) {
        daemon.deliver(new CoreEvent.ForAgreement(new AgreementEvent.Persisted(effect.ticket())));
      }
    } catch (IOException e) {
      world.counters().count("writes failed");
      daemon.deliver(
          new CoreEvent.ForAgreement(
              new AgreementEvent.PersistFailed(effect.ticket(), String.valueOf(e.getMessage()))));
    }
    begin();
  }

  /** Interrupts the current write at a random point. A power loss also drops unsynced data. */
  void die(boolean powerLost) {
    MemoryDisk disk = daemon.machine().disk();
    AgreementEffect.Persist cut = waiting.peek();
    if (cut != null && busy && dice.chance(0.8)) {
      disk.losePowerAt(disk.steps() + 1 + dice.below(6));
      try {
        store.perform(cut.write());
      } catch (IOException e) {
        world.counters().count("writes torn");
      }
      disk.losePowerAt(Long.MAX_VALUE);
    }
    waiting.clear();
    if (powerLost) {
      daemon.machine().crashDisk();
    }
  }
}

package ha.agents.xen;

import static ha.host.xen.XenDriver.XL;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.Seen;
import ha.agents.vm.MigrationLimit;
import ha.agents.vm.VmParameters;
import ha.host.xen.Domain;
import ha.host.xen.Domain.State;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One live migration, run on the source. Both hosts are checked afterward, whatever {@code xl}
 * reports. The local domain is resumed only if the target certainly has no copy.
 */
final class Migration {
  private static final int RESERVED_SHARE = 5;
  private static final Duration MOST_RESERVED = Duration.ofSeconds(20);

  /** How long the target may take to start or discard its copy after it got permission to run. */
  private static final Duration DECIDING = Duration.ofSeconds(5);

  private static final Duration POLL = Duration.ofMillis(500);

  private final AgentCall call;
  private final DomainIdentity identity;
  private final String host;
  private final MigrationLimit limit;
  private final Hypervisor here;
  private final Hypervisor there;

  Migration(AgentCall call, DomainIdentity identity, String host, MigrationLimit limit) {
    this.call = call;
    this.limit = limit;
    this.identity = identity;
    this.host = host;
    this.here = Hypervisor.here(call);
    this.there = Hypervisor.at(call, host);
  }

  AgentResult run(Domain domain, List<String> disks) throws InterruptedException {
    List<String> problems =
        new MigrationPrecheck(here, there, host)
            .problems(domain, identity, disks, VmParameters.checksMemory(call));
    if (!problems.isEmpty()) {
      return AgentResult.failed(
          "the migration was not started, and the domain keeps running on this node: "
              + String.join("; ", problems)
              + " (it took: "
              + there.steps()
              + ")");
    }
    return domain.mayRun() ? transfer(domain) : transferPaused(domain);
  }

  /** A guest must run to answer Xen's request to suspend, so it is paused again afterward. */
  private AgentResult transferPaused(Domain domain) throws InterruptedException {
    AgentResult result =
        AgentResult.inOrder(
            () -> here.change(XL.resume(Integer.toString(domain.id()))), () -> transfer(domain));
    Hypervisor owner = result instanceof Ok ? there : here;
    Optional<Domain> running = owner.look().known().flatMap(identity::in).filter(Domain::mayRun);
    if (running.isPresent()) {
      owner.change(XL.pause(Integer.toString(running.get().id())));
    }
    return result;
  }

  private AgentResult transfer(Domain domain) throws InterruptedException {
    Duration reserved = call.share(RESERVED_SHARE, MOST_RESERVED);
    Duration forIt = call.remaining().minus(reserved);
    AgentResult said =
        limit.runTransfer(() -> here.migrate(domain.id(), host, call.clock().now().plus(forIt)));
    return settle(said.reason());
  }

  /** Determines the outcome. {@code words} is the error message of {@code xl}, if it failed. */
  private AgentResult settle(String words) throws InterruptedException {
    if (!(here.look() instanceof Seen.Known(List<Domain> ours))) {
      return new Unknown(
          "cannot list the local domains after the migration; xl reported: " + words);
    }
    Optional<Domain> stayed = identity.in(ours);
    List<Domain> sent = identity.halves(ours);
    boolean told = !sent.isEmpty();
    return switch (decided(told)) {
      case Seen.Unclear(AgentResult why) -> targetUnclear(stayed, words, why);
      case Seen.Known(List<Domain> theirs) -> {
        Optional<Domain> arrived = identity.in(theirs);
        List<Domain> waiting = identity.halves(theirs);
        if (arrived.isPresent()) {
          yield arrived(arrived.get(), stayed, sent);
        }
        // The target's copy could write before we destroy it, making the local one stale.
        yield told && !waiting.isEmpty()
            ? targetUnclear(stayed, words, new TimedOut(waiting.getFirst().sentence()))
            : stayed(stayed, sent, words);
      }
    };
  }

  /**
   * Lists the target's domains, and waits briefly if it is about to start its copy. {@code xl}
   * renames the local domain just before it permits that start. From then on, an incoming domain on
   * the target can run at any moment.
   *
   * @param told whether the local domain has been renamed
   */
  private Seen<List<Domain>> decided(boolean told) throws InterruptedException {
    MonoTime end = call.clock().now().plus(DECIDING);
    while (true) {
      Seen<List<Domain>> look = there.look();
      boolean half =
          look instanceof Seen.Known(List<Domain> domains) && !identity.halves(domains).isEmpty();
      if (!told || !half || !call.clock().now().before(end) || !call.pause(POLL)) {
        return look;
      }
    }
  }

  private AgentResult targetUnclear(Optional<Domain> stayed, String words, AgentResult why) {
    // The target lets its copy run only after the one here was suspended.
    return stayed.filter(Domain::mayRun).isPresent()
        ? AgentResult.failed(
            "migration failed, and the domain keeps running on this node: " + words)
        : new Unknown(
            "it is unknown whether the domain is running on "
                + host
                + ", so the domain is not resumed on this node: "
                + why.reason()
                + (words.isEmpty() ? "" : "; xl reported: " + words));
  }

  private AgentResult arrived(Domain arrived, Optional<Domain> stayed, List<Domain> sent)
      throws InterruptedException {
    if (stayed.filter(Domain::mayRun).isPresent() && arrived.mayRun()) {
      here.change(XL.pause(Integer.toString(stayed.get().id())));
      return new Unknown(
          "the domain was running on this node and on "
              + host
              + "; it was paused on this node: "
              + arrived.sentence());
    }
    if (!arrived.mayRun()) {
      return stayed.filter(Domain::mayRun).isPresent()
          ? AgentResult.failed(
              "migration failed, and the domain keeps running on this node; there is a copy on "
                  + host
                  + ": "
                  + arrived.sentence())
          : new Unknown(
              "the copy on "
                  + host
                  + " is not running, and there is no copy of the domain on this node: "
                  + arrived.sentence());
    }
    for (Domain half : sent) {
      here.change(XL.destroy(Integer.toString(half.id())));
    }
    if (stayed.isPresent()) {
      here.change(XL.destroy(Integer.toString(stayed.get().id())));
    }
    return AgentResult.OK;
  }

  /** Handles a domain that did not arrive on the target. */
  private AgentResult stayed(Optional<Domain> stayed, List<Domain> sent, String words)
      throws InterruptedException {
    AgentResult left = new DomainDestroyer(call, there, identity, all -> List.of()).run();
    if (stayed.filter(Domain::mayRun).isPresent()) {
      return AgentResult.failed(
          "migration failed, and the domain keeps running on this node: " + words);
    }
    if (!(left instanceof Ok)) {
      return targetUnclear(stayed, words, left);
    }
    Optional<Domain> kept = stayed.or(() -> sent.stream().findFirst());
    if (kept.isEmpty()) {
      return AgentResult.failed(
          "the domain is neither on this node nor on "
              + host
              + " after the migration; xl reported: "
              + words);
    }
    if (kept.get().state() != State.PAUSED && !kept.get().resumable()) {
      return AgentResult.failed(
          "migration failed, and the domain on this node cannot be resumed ("
              + kept.get().sentence()
              + "): "
              + words);
    }
    return resumed(kept.get(), words);
  }

  private AgentResult resumed(Domain kept, String words) throws InterruptedException {
    String id = Integer.toString(kept.id());
    AgentResult said = kept.isHalf() ? here.change(XL.rename(id, identity.name())) : AgentResult.OK;
    if (said instanceof Ok) {
      said = here.change(kept.resumable() ? XL.resumeSuspended(id) : XL.resume(id));
    }
    // xl reports success regardless of the outcome, so check the state.
    while (said instanceof Ok) {
      if (here.look() instanceof Seen.Known(List<Domain> ours)
          && identity.in(ours).filter(Domain::mayRun).isPresent()) {
        return AgentResult.failed(
            "migration failed, and the domain was resumed on this node: " + words);
      }
      if (!call.pause(POLL)) {
        said = new TimedOut("the domain is not running");
      }
    }
    return new TimedOut(
        "migration failed ("
            + words
            + "), and the domain could not be resumed on this node, so it must be restarted: "
            + said.reason());
  }
}

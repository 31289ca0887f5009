package ha.core.api.request;

import ha.api.ApiError.Kind;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.replica.OutdatedReplicas;
import ha.core.api.status.HardwareAcceptance;
import ha.core.api.status.IdentityView;
import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.call.CallResult.ToCommit;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.NodeReport;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.vm.reboot.PatchFailed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates an operator's request and turns it into entries of the replicated log. */
public record OperatorRequestHandler(ApiView situation, Definitions definitions, String author) {
  private static final Duration MOVE_DEADLINE = Duration.ofMinutes(15);

  /** In characters. The cluster state contains all reasons, and must fit in one message. */
  private static final int MAX_ALL_REASONS = 1_000_000;

  /** A reason of up to this many characters is always accepted. */
  private static final int SHORT_REASON = 50;

  /** An accepted request; {@code text} describes its effect. */
  static ToCommit accepted(List<LedgerEntry> entries, String text) {
    return new ToCommit(entries, false, (cursor, _) -> new OrderAccepted(cursor, text));
  }

  public ToCommit handle(Order order) throws Refusal {
    ToCommit accepted = accept(order);
    for (LedgerEntry entry : accepted.entries()) {
      if (entry instanceof LedgerEntry.OverrideSet set) {
        requireRoomFor(order.reason());
        requireNotExpired(set.override());
      }
    }
    return new VmIntentions(situation, definitions).addTo(accepted, order);
  }

  private void requireNotExpired(OperatorOverride override) throws Refusal {
    if (override.expires().filter(situation.at()::isAfter).isPresent()) {
      throw new Refusal(
          RequestError.INVALID_TIME,
          "the end time "
              + override.expires().get()
              + " is in the past; the current time is "
              + situation.at(),
          Fix.advice("give a later time"),
          Fix.advice("check the clock of " + situation.self()));
    }
  }

  private void requireRoomFor(String reason) throws Refusal {
    long used = situation.record().overrides().stream().mapToLong(o -> o.reason().length()).sum();
    if (reason.length() > SHORT_REASON && used + reason.length() > MAX_ALL_REASONS) {
      throw new Refusal(
          RequestError.REQUEST_TOO_LARGE,
          "the total length of the reasons for all active overrides would exceed "
              + MAX_ALL_REASONS
              + " characters",
          Fix.advice("give a reason of at most " + SHORT_REASON + " characters"),
          Fix.advice("remove other overrides"));
    }
  }

  private ToCommit accept(Order order) throws Refusal {
    return switch (order) {
      case Order.MigrateOrder o -> migrate(o);
      case Order.StandbyOrder o ->
          toggle(
              new OperatorOverride.Standby(node(o.node()), o.until()),
              o.on(),
              o.reason(),
              o.node() + (o.on() ? " is entering standby" : " is leaving standby"));
      case Order.MaintenanceOrder o -> maintenance(o);
      case Order.TargetRoleOrder o -> targetRole(o);
      case Order.RestartOrder o -> restart(o);
      case Order.CleanupOrder o -> cleanup(o);
      case Order.ShutdownOrder o ->
          new ShutdownHandler(situation, o, author).wholeCluster(definitions);
      case Order.TicketOrder o -> ticket(o);
      case Order.FenceOrder o -> fencing().fence(node(o.node()), o);
      case Order.FenceTestOrder o ->
          accepted(
              List.of(FenceTestRequest.entry(node(o.node()), situation.at(), author)),
              "checking the fence devices of " + o.node());
      case Order.FenceClearOrder o ->
          accepted(
              new IdentityView(situation, definitions).clear(node(o.node()), author, o.reason()),
              "the fence devices of " + o.node() + " are trusted again");
      case Order.ReplicaCurrentOrder o ->
          accepted(
              new OutdatedReplicas(situation, definitions).current(o, author),
              "the replica of " + o.resource() + " on " + o.node() + " is accepted as up to date");
      case Order.HardwareAcceptOrder o -> {
        var change = HardwareAcceptance.of(situation, node(o.node()), author, o.reason());
        yield accepted(change.entries(), change.text());
      }
      case Order.FenceConfirmOrder o -> fencing().confirm(node(o.node()), o.reason());
      case Order.CancelOrder o -> new CancelHandler(situation, definitions, author).cancel(o);
      case Order.LeadAloneOrder o when fencing().awaitsFenceOf(o.off()) ->
          fencing().confirm(o.off().getFirst(), o.reason());
      case Order.LeadAloneOrder ignored ->
          throw new Refusal(
              RequestError.QUORUM_ALREADY_HELD,
              "the cluster already has quorum and a leader",
              Fix.hactl("status"));
    };
  }

  private ToCommit restart(Order.RestartOrder o) throws Refusal {
    new GuestRequests(situation, resource(o.resource()), author).requireRestartable();
    String when =
        situation.inMaintenance(definitions)
            ? " only if maintenance mode ends within " + Durations.text(MOVE_DEADLINE)
            : "";
    return set(
        new OperatorOverride.Restart(resource(o.resource()).id(), expiry(MOVE_DEADLINE)),
        o.reason(),
        o.resource() + " will restart" + when);
  }

  private ToCommit migrate(Order.MigrateOrder o) throws Refusal {
    ResourceDefinition resource = resource(o.resource());
    requireNode(o.to());
    Optional<NodeName> from = whereIs(resource);
    if (o.to().isPresent() && o.to().equals(from)) {
      return accepted(List.of(), o.resource() + " is already on " + from.get());
    }
    if (from.isEmpty()) {
      throw new Refusal(
          RequestError.NOTHING_TO_MOVE,
          o.resource() + " is not running, so it cannot be moved",
          Fix.hactl("explain", o.resource()));
    }
    Optional<NodeName> unfit = o.to().filter(to -> !canHost(to));
    if (unfit.isPresent()) {
      throw new Refusal(
          RequestError.MOVE_TARGET_UNAVAILABLE,
          "cannot move "
              + o.resource()
              + " to "
              + unfit.get()
              + ": the node is offline, in standby or shutting down",
          Fix.hactl("status", "--node", unfit.get()));
    }
    return set(
        new OperatorOverride.Move(
            o.resource(), from, o.to(), expiry(o.within().orElse(MOVE_DEADLINE))),
        o.reason(),
        "moving "
            + o.resource()
            + " from "
            + from.get()
            + o.to().map(to -> " to " + to).orElse(""));
  }

  private boolean canHost(NodeName node) {
    NodeReport report = situation.reports().get(node);
    return report != null
        && !report.leaving()
        && situation.record().override("standby/" + node).isEmpty();
  }

  /** The node that runs the resource, or its promoted instance if it has one. */
  private Optional<NodeName> whereIs(ResourceDefinition resource) {
    SortedSet<String> ids = primitives(resource);
    Optional<NodeName> active = Optional.empty();
    for (Map.Entry<NodeName, NodeReport> entry : situation.reports().entrySet()) {
      for (String id : ids) {
        switch (InstanceStates.of(entry.getValue(), id)) {
          case PROMOTED -> {
            return Optional.of(entry.getKey());
          }
          case STARTED, UNPROMOTED, FAILED, UNKNOWN ->
              active = active.or(() -> Optional.of(entry.getKey()));
          case STOPPED -> {}
        }
      }
    }
    return active;
  }

  private static SortedSet<String> primitives(ResourceDefinition resource) {
    return resource.primitives().stream()
        .map(p -> p.id().value())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private ToCommit maintenance(Order.MaintenanceOrder o) throws Refusal {
    String verb = o.on() ? " is entering maintenance mode" : " is leaving maintenance mode";
    if (o.resource().isPresent()) {
      ResourceId id = resource(definitions.whole(o.resource().get())).id();
      return toggle(new OperatorOverride.Unmanaged(id, o.until()), o.on(), o.reason(), id + verb);
    }
    if (o.node().isPresent()) {
      NodeName name = node(o.node().get());
      String text = name + verb + (o.on() ? "" : stillAway(name));
      return toggle(
          new OperatorOverride.NodeMaintenance(name, o.until()), o.on(), o.reason(), text);
    }
    return toggle(
        new OperatorOverride.ClusterMaintenance(o.until()),
        o.on(),
        o.reason(),
        "the cluster" + verb);
  }

  /** Warns if the daemon is still stopped, because its absence no longer has a time limit. */
  private String stillAway(NodeName node) {
    return DaemonAbsence.is(situation.record().node(node))
        ? "; its daemon is still stopped, and the cluster waits indefinitely before it recovers the"
            + " resources of that node. Start the daemon on "
            + node
            + ", or run: hactl fence now "
            + node
        : "";
  }

  private ToCommit targetRole(Order.TargetRoleOrder o) throws Refusal {
    var stop = new OperatorOverride.TargetRole(o.resource(), Role.STOPPED, o.until());
    if (o.role() == Role.STARTED
        && isUndefined(o.resource())
        && situation.record().override(stop.key()).isPresent()) {
      // It would otherwise apply to the next resource with this name.
      return lift(stop, o.reason(), "cleared the override of the removed " + o.resource(), "");
    }
    if (o.role() == Role.STOPPED && o.force().orElse(false) && isRemoved(o.resource())) {
      return set(
          GuestRequests.powerOffRemoved(o.resource(), situation),
          o.reason(),
          "powering the removed " + o.resource() + " off without a shutdown");
    }
    ResourceDefinition resource = resource(definitions.whole(o.resource()));
    ResourceId id = resource.id();
    GuestRequests guest = new GuestRequests(situation, resource, author);
    List<LedgerEntry> entries = new ArrayList<>();
    if (o.discardOverlay().orElse(false)) {
      entries.addAll(guest.discardOverlays(o));
    }
    if (o.force().orElse(false)) {
      return set(guest.powerOff(o), o.reason(), "powering " + id + " off without a shutdown");
    }
    if (entries.isEmpty()) {
      return targetRole(o, resource);
    }
    entries.addAll(targetRole(o, resource).entries());
    return accepted(entries, id + " starts without its overlay");
  }

  private ToCommit targetRole(Order.TargetRoleOrder o, ResourceDefinition resource) throws Refusal {
    ResourceId id = resource.id();
    String word = o.role().name().toLowerCase(Locale.ROOT);
    OperatorOverride override = new OperatorOverride.TargetRole(id, o.role(), o.until());
    return o.role() == definedRole(resource)
        ? lift(
            override,
            o.reason(),
            "the target role of " + id + " is " + word + " again, as configured",
            "the target role of " + id + " is already " + word)
        : set(override, o.reason(), "the target role of " + id + " is now " + word);
  }

  /** The configured target role, ignoring rules. The option of a clone's child takes precedence. */
  private static Role definedRole(ResourceDefinition resource) {
    return (resource instanceof ResourceDefinition.Clone c
            ? Stream.of(c.child(), c)
            : Stream.of(resource))
        .flatMap(d -> d.options().stream())
        .flatMap(
            s -> Optional.ofNullable(s.values().get(OptionNames.Resource.TARGET_ROLE)).stream())
        .flatMap(text -> Stream.of(Role.values()).filter(r -> r.name().equalsIgnoreCase(text)))
        .findFirst()
        .orElse(Role.STARTED);
  }

  private ToCommit cleanup(Order.CleanupOrder o) throws Refusal {
    SortedSet<String> ids = new TreeSet<>();
    if (o.resource().filter(this::isRemoved).isPresent()) {
      ids.add(o.resource().get().value());
    } else if (o.resource().isPresent()) {
      ids.addAll(primitives(resource(o.resource().get())));
    } else {
      situation.record().failures().forEach(f -> ids.add(f.resource().base()));
      situation.record().timeouts().forEach(t -> ids.add(t.resource().base()));
      situation.reports().values().forEach(report -> ids.addAll(report.unusable()));
    }
    requireNode(o.node());
    List<LedgerEntry> entries = new ArrayList<>();
    for (String id : ids) {
      entries.add(
          new LedgerEntry.FailuresCleared(
              situation.at(), new ResourceId(id), o.node(), author, o.reason()));
    }
    if (o.resource().isEmpty()) {
      List<NodeName> nodes = o.node().map(List::of).orElseGet(definitions::servers);
      if (entries.addAll(PatchFailed.clear(situation.record(), nodes, situation.at(), author))) {
        ids.add("the patch job");
      }
    }
    return accepted(
        entries,
        entries.isEmpty()
            ? "no failures to clear"
            : "cleared the failures of " + Phrases.list(ids));
  }

  private boolean isUndefined(ResourceId id) {
    return definitions.resources().values().stream()
        .flatMap(resource -> resource.withParts().stream())
        .noneMatch(part -> part.id().equals(id));
  }

  /** Whether the resource is no longer configured, and may still have to be stopped. */
  private boolean isRemoved(ResourceId id) {
    return isUndefined(id)
        && situation.record().removals().stream().anyMatch(one -> one.removed().contains(id));
  }

  private ToCommit ticket(Order.TicketOrder o) throws Refusal {
    TreeSet<String> known = new TreeSet<>();
    for (Constraint constraint : definitions.constraints()) {
      if (constraint instanceof Constraint.Ticket t) {
        known.add(t.ticket());
      }
    }
    if (!known.contains(o.ticket())) {
      throw new Refusal(
          RequestError.NO_SUCH_TICKET,
          "no constraint uses the ticket '" + o.ticket() + "'",
          known.isEmpty()
              ? Fix.hactl("config", "edit").after("add a ticket constraint")
              : Fix.advice("use one of: " + Phrases.list(known)));
    }
    return switch (o.state()) {
      case GRANTED -> grant(o, false, "granted the ticket " + o.ticket() + " to this site");
      case STANDBY -> grant(o, true, "the ticket " + o.ticket() + " is on standby");
      case REVOKED -> {
        String key = OperatorOverride.Ticket.key(o.ticket());
        yield situation.record().override(key).isPresent()
            ? accepted(List.of(lifted(key, o.reason())), "revoked the ticket " + o.ticket())
            : accepted(List.of(), "this site does not have the ticket; nothing to do");
      }
    };
  }

  private ToCommit grant(Order.TicketOrder o, boolean standby, String text) {
    OperatorOverride ticket = new OperatorOverride.Ticket(o.ticket(), standby, o.until());
    return accepted(
        List.of(new LedgerEntry.OverrideSet(situation.at(), ticket, author, o.reason())), text);
  }

  private FenceRequestHandler fencing() {
    return new FenceRequestHandler(situation, definitions, author);
  }

  // ---- helpers -------------------------------------------------------------------------------

  private ToCommit toggle(OperatorOverride override, boolean on, String reason, String text)
      throws Refusal {
    return on
        ? set(override, reason, text)
        : lift(override, reason, text, "no such override is active; nothing to do");
  }

  private ToCommit set(OperatorOverride override, String reason, String text) {
    List<LedgerEntry> entries = new ArrayList<>();
    ofCopied(override.key()).forEach(key -> entries.add(lifted(key, reason)));
    entries.add(new LedgerEntry.OverrideSet(situation.at(), override, author, reason));
    return accepted(entries, text);
  }

  /** Lifts an override. {@code otherwise} is the response if the override is not active. */
  private ToCommit lift(OperatorOverride override, String reason, String text, String otherwise)
      throws Refusal {
    if (override.expires().isPresent()) {
      throw Refusal.invalid(
          "--until sets the end time of an override, but this command does not create one",
          "omit --until");
    }
    String key = override.key();
    if (situation.record().override(key).isEmpty() && ofCopied(key).findAny().isEmpty()) {
      return accepted(List.of(), otherwise);
    }
    return accepted(
        Stream.concat(Stream.of(key), ofCopied(key)).map(one -> lifted(one, reason)).toList(),
        text);
  }

  private LedgerEntry lifted(String key, String reason) {
    return new LedgerEntry.OverrideLifted(situation.at(), key, author, reason);
  }

  /** For an override of a clone, the key with the child's name, as older versions wrote it. */
  private Stream<String> ofCopied(String key) {
    return definitions.resources().values().stream()
        .filter(ResourceDefinition.Clone.class::isInstance)
        .map(ResourceDefinition.Clone.class::cast)
        .filter(clone -> key.endsWith("/" + clone.id()))
        .map(clone ->
            key.substring(0, key.length() - clone.id().value().length()) + clone.child().id())
        .filter(former -> situation.record().override(former).isPresent());
  }

  private Optional<Instant> expiry(Duration after) {
    return Optional.of(situation.at().plus(after));
  }

  private ResourceDefinition resource(ResourceId id) throws Refusal {
    return definitions.resources().values().stream()
        .flatMap(top -> top.withParts().stream())
        .filter(resource -> resource.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            undefined(
                RequestError.NO_SUCH_RESOURCE, "resource", id, definitions.resources().keySet()));
  }

  /** Returns the name, or refuses the request if the node does not exist. */
  private NodeName node(NodeName name) throws Refusal {
    if (!definitions.nodes().containsKey(name) && !situation.record().nodes().containsKey(name)) {
      throw noSuchNode(name, definitions.nodes().keySet());
    }
    return name;
  }

  private void requireNode(Optional<NodeName> name) throws Refusal {
    if (name.isPresent()) {
      node(name.get());
    }
  }

  static Refusal noSuchNode(NodeName name, Collection<NodeName> known) {
    return undefined(RequestError.NO_SUCH_NODE, "node", name, known);
  }

  private static Refusal undefined(
      RequestError code, String kind, Object name, Collection<?> known) {
    return new Refusal(
        Kind.NOT_FOUND,
        code,
        "there is no " + kind + " '" + name + "'",
        Fix.advice("use one of: " + Phrases.list(known)));
  }
}

package ha.cli.status;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Failure;
import ha.api.ResourceStatus.InFlight;
import ha.api.ResourceStatus.Instance;
import ha.api.ResourceStatus.Kind;
import ha.api.ResourceStatus.State;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.Role;
import ha.model.backup.BackupSubject;
import ha.model.ledger.ClusterRecord.TimeoutFact;
import ha.model.ledger.OperatorOverride;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** The resources as a tree: groups with their members, clones with their instances. */
final class ResourcesView {
  private final ClusterStatus status;
  private final boolean part;
  private final boolean wide;

  private final Table table;

  /** Omits inactive resources if {@code part} is true. */
  ResourcesView(ClusterStatus status, boolean part, boolean wide) {
    this.status = status;
    this.part = part;
    this.wide = wide;

    this.table = new Table(Table.KEEP, Table.KEEP, 1, Table.KEEP);
  }

  void onto(Page page) {
    List<ResourceStatus> vms = shown(status.vms());
    List<ResourceStatus> others =
        shown(status.resources()).stream().filter(top -> wide || !isFolded(top, vms)).toList();
    if (!vms.isEmpty()) {
      vmsOnto(page, vms);
      if (others.isEmpty()) {
        return;
      }
    }
    page.heading("Resources");
    if (status.resources().isEmpty()) {
      page.add("  ", "  ", Line.of(Tone.FAINT, none()));
      return;
    }
    others.forEach(resource -> add(resource, "", ""));
    table.onto(page, 2);
  }

  /** A VM's line stands for its volumes, unless they need attention. */
  private static boolean isFolded(ResourceStatus top, List<ResourceStatus> vms) {
    return top.vm().isPresent()
        || (Health.of(top).compareTo(Health.BUSY) <= 0
            && top.managed()
            && top.failures().isEmpty()
            && vms.stream()
                .anyMatch(vm -> vm.vm().orElseThrow().ownResources().contains(top.id())));
  }

  private void vmsOnto(Page page, List<ResourceStatus> vms) {
    Table lines = Table.of(5);
    for (ResourceStatus vm : vms) {
      lines.row(
          Health.of(vm).mark().plus(" ").plus(Tone.STRONG, vm.id().value()),
          state(vm),
          vm.vm()
              .flatMap(ResourceStatus.VmStatus::replication)
              .map(ResourcesView::replication)
              .orElse(Line.EMPTY),
          status.backups().stream()
              .filter(one ->
                  one.subject().kind() == BackupSubject.SubjectKind.VM
                      && one.subject().name().equals(vm.id().value()))
              .findFirst()
              .map(one ->
                  Line.of(Tone.FAINT, "backup ").plus(new BackupAges(status.at()).backup(one)))
              .orElse(Line.of(Tone.FAINT, "no backup")),
          notes(vm));
    }
    lines.onto(page.heading("VMs"), 2);
  }

  private static Line replication(ResourceStatus.VmReplication disks) {
    return switch (disks.state()) {
      case IN_SYNC -> Line.of(disks.text());
      case STOPPED, UNKNOWN -> Line.of(Tone.WARNING, "replication " + disks.text());
      case RESYNCING, SINGLE_REPLICA, DEGRADED -> Line.of(Tone.WARNING, disks.text());
    };
  }

  private String none() {
    if (status.revision() > 0) {
      return "none";
    }
    return status.leader().isPresent()
        ? "none configured; to add some, run: hactl apply FILE"
        : "resources are shown when the cluster has formed and has loaded its configuration";
  }

  private List<ResourceStatus> shown(List<ResourceStatus> resources) {
    return resources.stream().filter(r -> !part || !StatusLookup.activeOn(r).isEmpty()).toList();
  }

  /**
   * Adds a resource and its children.
   *
   * @param branch drawn before its own line
   * @param trunk drawn before the lines of its children
   */
  private void add(ResourceStatus resource, String branch, String trunk) {
    Health health = Health.of(resource);
    table.row(
        Line.of(Tone.FAINT, branch)
            .plus(health.mark())
            .plus(" ")
            .plus(branch.isEmpty() ? Tone.STRONG : Tone.PLAIN, resource.id().value()),
        state(resource),
        wide ? Line.of(Tone.FAINT, resource.agent()) : Line.EMPTY,
        notes(resource));
    List<ResourceStatus> children = shown(resource.children());
    List<Instance> rows = instanceRows(resource);
    int last = children.size() + rows.size() - 1;
    for (int i = 0; i < rows.size(); i++) {
      addInstance(rows.get(i), trunk + (i == last ? "└─ " : "├─ "));
    }
    for (int i = 0; i < children.size(); i++) {
      boolean end = rows.size() + i == last;
      add(children.get(i), trunk + (end ? "└─ " : "├─ "), trunk + (end ? "   " : "│  "));
    }
  }

  private void addInstance(Instance instance, String branch) {
    String name = instance.node().map(NodeName::value).orElse(instance.id().value());
    table.row(
        Line.of(Tone.FAINT, branch).plus(Health.of(instance).mark()).plus(" " + name),
        stateAlone(instance),
        Line.EMPTY,
        Line.EMPTY);
  }

  /** The clone instances that need their own rows, because a summary would hide details. */
  private List<Instance> instanceRows(ResourceStatus resource) {
    boolean calm =
        resource.instances().stream()
            .allMatch(i ->
                i.running().isEmpty() && i.state() != State.FAILED && i.state() != State.UNKNOWN);
    boolean copies = resource.kind().isClone() && !resource.instances().isEmpty();
    return copies && (wide || !calm || resource.kind() == Kind.PROMOTABLE_CLONE)
        ? resource.instances()
        : List.of();
  }

  private Line state(ResourceStatus resource) {
    if (resource.kind() == Kind.GROUP) {
      return group(resource);
    }
    if (resource.kind().isClone()) {
      return instanceRows(resource).isEmpty()
          ? clone(resource)
          : Line.of(Tone.FAINT, kind(resource));
    }
    return resource.instances().isEmpty()
        ? nowhere(resource)
        : Line.join(
            ", ",
            resource.instances().stream()
                .map(i -> stateAndNode(i, resource.targetRole() != Role.STOPPED))
                .toList());
  }

  private Line group(ResourceStatus group) {
    SortedSet<NodeName> nodes = StatusLookup.activeOn(group);
    long active =
        group.children().stream()
            .filter(member -> !StatusLookup.activeOn(member).isEmpty())
            .count();
    if (active == 0) {
      return nowhere(group);
    }
    String count =
        active == group.children().size() ? "" : active + " of " + group.children().size() + " ";
    return Line.of(Tone.FAINT, "group " + count + "on ").plus(Phrases.list(nodes));
  }

  private Line clone(ResourceStatus clone) {
    SortedSet<NodeName> nodes = StatusLookup.activeOn(clone);
    if (nodes.isEmpty()) {
      return Line.of(Tone.FAINT, "clone ").plus(nowhere(clone));
    }
    return Line.of(Tone.FAINT, "clone on ").plus(Phrases.list(nodes));
  }

  /** The state of a resource without a known node: stopped, unexpectedly down, or unknown. */
  private Line nowhere(ResourceStatus resource) {
    boolean wanted = resource.targetRole() != Role.STOPPED;
    return StatusLookup.instances(resource).stream()
        .filter(i -> i.state() == State.UNKNOWN)
        .findFirst()
        .map(i -> stateAndNode(i, wanted))
        .orElseGet(() -> stopped(wanted));
  }

  private static String kind(ResourceStatus resource) {
    return resource.kind() == Kind.PROMOTABLE_CLONE ? "promotable clone" : "clone";
  }

  private Line notes(ResourceStatus resource) {
    List<Line> notes = new ArrayList<>();
    if (!resource.blocked().isEmpty()) {
      notes.add(
          Line.of(
              Tone.BAD,
              hasError(resource) ? "blocked, see above" : "blocked: " + resource.blocked()));
    }
    if (resource.instances().stream().anyMatch(i -> i.has(ResourceStatus.Caveat.NOT_MONITORED))) {
      notes.add(Line.of(Tone.WARNING, "not monitored"));
    }
    if (!resource.managed()) {
      notes.add(Line.of(Tone.WARNING, "unmanaged"));
    }
    if (resource.targetRole() == Role.STOPPED) {
      boolean stopped = StatusLookup.activeOn(resource).isEmpty();
      boolean restarts =
          status.overrides().stream()
              .anyMatch(fact ->
                  fact.override() instanceof OperatorOverride.Restart restart
                      && restart.resource().equals(resource.id()));
      String note = stopped ? "stopped on purpose" : "stop requested";
      notes.add(Line.of(Tone.FAINT, restarts ? "restart requested" : note));
    }
    if (!resource.failures().isEmpty() && resource.blocked().isEmpty()) {
      List<NodeName> nodes = resource.failures().stream().map(Failure::node).distinct().toList();
      notes.add(Line.of(Tone.WARNING, "failed on " + Phrases.list(nodes) + ", see below"));
    }
    for (TimeoutFact timeouts : resource.timeouts()) {
      String times = Phrases.times(timeouts.count());
      notes.add(
          Line.of(
              Tone.FAINT,
              "the monitor is slow: it timed out "
                  + times
                  + " on "
                  + timeouts.node()
                  + " and was retried"));
    }
    return Line.join(" · ", notes);
  }

  private boolean hasError(ResourceStatus resource) {
    return status.errors().stream()
        .flatMap(problem -> problem.resource().stream())
        .anyMatch(id ->
            StatusLookup.resource(status, id)
                .filter(r -> r.id().equals(resource.id()))
                .isPresent());
  }

  // ---- instances -----------------------------------------------------------------------------

  /** {@code started on alice}, {@code starting on bob for 3 s}. */
  private Line stateAndNode(Instance instance, boolean wanted) {
    if (instance.node().isEmpty()) {
      return instance.state() == State.UNKNOWN ? state(instance) : stopped(wanted);
    }
    NodeName node = instance.node().orElseThrow();
    Line state =
        instance.running().isPresent() ? doing(instance.running().orElseThrow()) : state(instance);
    String where = migrates(instance) ? " from " : " on ";
    return state.plus(Tone.FAINT, where).plus(node.value()).plus(age(instance));
  }

  /** {@code started}, {@code starting for 3 s}; for lines that already name the node. */
  private Line stateAlone(Instance instance) {
    return instance.running().isPresent()
        ? doing(instance.running().orElseThrow()).plus(age(instance))
        : state(instance);
  }

  /** Highlights a stopped resource if it should be running. */
  private static Line stopped(boolean wanted) {
    return wanted ? Line.of(Tone.BAD, "not running") : Line.of(Tone.FAINT, "stopped");
  }

  private static Line state(Instance instance) {
    if (instance.has(ResourceStatus.Caveat.FROZEN)) {
      return Line.of(Tone.BAD, "frozen");
    }
    return switch (instance.state()) {
      case STOPPED -> Line.of(Tone.FAINT, "stopped");
      case STARTED -> Line.of("started");
      case UNPROMOTED -> Line.of("unpromoted");
      case PROMOTED -> Line.of(Tone.STRONG, "promoted");
      case FAILED -> Line.of(Tone.BAD, "failed");
      case UNKNOWN ->
          Line.of(
              Tone.WARNING,
              instance.node().isPresent() ? "unknown" : "unknown: not all nodes are reachable");
    };
  }

  private static boolean migrates(Instance instance) {
    return instance
        .running()
        .filter(running -> running.operation().equals("migrate_to"))
        .isPresent();
  }

  private static Line doing(InFlight running) {
    String verb =
        switch (running.operation()) {
          case "start" -> "starting";
          case "stop" -> "stopping";
          case "promote" -> "being promoted";
          case "demote" -> "being demoted";
          case "migrate_to" -> "migrating";
          case "migrate_from" -> "completing its migration";
          case "monitor" -> "being probed";
          case "reload" -> "reloading";
          case String other -> "in " + other;
        };
    String target =
        running
            .target()
            .filter(_ -> running.operation().equals("migrate_to"))
            .map(node -> " to " + node)
            .orElse("");
    return Line.of(Tone.WARNING, verb + target);
  }

  private Line age(Instance instance) {
    return instance
        .running()
        .map(r ->
            Line.of(
                Tone.FAINT,
                " for "
                    + Times.rough(Duration.between(r.since(), status.at()))
                    + r.progress().map(p -> ", " + MigrationText.of(p)).orElse("")))
        .orElse(Line.EMPTY);
  }
}

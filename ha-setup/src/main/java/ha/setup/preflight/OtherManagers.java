package ha.setup.preflight;

import ha.agents.service.UnitGuards;
import ha.agents.service.UnitState;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds other software on this host that starts, mounts or promotes cluster resources. */
public final class OtherManagers {
  private static final String ANY = ".*";
  private static final String XEN = "xen|libvirt|ocf:heartbeat:(Xen|VirtualDomain)";
  private static final String DRBD = "drbd|ocf:linbit:drbd";
  private static final String MOUNTS = "filesystem|ocf:heartbeat:Filesystem";

  /**
   * The systemd unit of conflicting software.
   *
   * @param rules whether it makes its own decisions, independently of this cluster
   * @param always whether it conflicts while it runs, and not only at boot
   * @param of a regular expression for the agents with which it conflicts
   * @param remedy a fix that stops no running service, unless its text warns of that
   */
  private record Manager(
      String unit, boolean rules, boolean always, String of, String does, String remedy) {
    /** A unit that acts only at boot or shutdown, so disabling it is enough. */
    static Manager atBoot(String unit, String of, String does) {
      return new Manager(unit, false, false, of, does, "systemctl disable " + unit);
    }

    /** A manager of any kind of resource conflicts even with an empty cluster. */
    boolean matters(List<Primitive> resources) {
      return of.equals(ANY)
          || resources.stream().anyMatch(resource -> resource.agent().toString().matches(of));
    }
  }

  private static final List<Manager> MANAGERS =
      List.of(
          new Manager(
              "pacemaker",
              true,
              true,
              ANY,
              "manages resources; hactl import converts its configuration",
              "systemctl disable --now pacemaker (this stops its resources, unless Pacemaker is in"
                  + " maintenance mode)"),
          new Manager(
              "heartbeat",
              true,
              true,
              ANY,
              "manages resources; hactl import converts its configuration",
              "systemctl disable --now heartbeat (this stops its resources)"),
          new Manager(
              "keepalived",
              false,
              true,
              ANY,
              "manages virtual IPs; hactl import converts its configuration",
              "systemctl disable --now keepalived (this removes its addresses)"),
          Manager.atBoot("patroni", ".*(pgsql|postgres|patroni).*", "manages PostgreSQL"),
          Manager.atBoot("drbd-reactor", DRBD, "promotes DRBD volumes"),
          Manager.atBoot("drbd", DRBD, "brings up DRBD volumes"),
          Manager.atBoot("sbd", ANY, "resets this server on behalf of another cluster"),
          Manager.atBoot("xendomains", XEN, "starts, saves and restores virtual machines"),
          Manager.atBoot(
              "libvirt-guests", XEN, "stops virtual machines when this server shuts down"),
          Manager.atBoot("ocfs2", MOUNTS, "mounts OCFS2 file systems"),
          Manager.atBoot("o2cb", "o2cb|ocf:ocfs2:o2cb", "sets up the OCFS2 cluster"));

  /** Units that do the work of OCF agents: a name for each distribution. */
  private static final Map<String, List<String>> UNITS_OF_AGENTS =
      Map.of(
          "apache", List.of("apache2", "httpd"),
          "nginx", List.of("nginx"),
          "pgsql", List.of("postgresql"),
          "mysql", List.of("mariadb", "mysql", "mysqld"),
          "mariadb", List.of("mariadb"),
          "nfsserver", List.of("nfs-server"),
          "named", List.of("named"),
          "squid", List.of("squid"),
          "tomcat", List.of("tomcat9", "tomcat10", "tomcat"));

  private static final String PROPERTIES =
      "--property=LoadState,ActiveState,UnitFileState,WantedBy";

  private OtherManagers() {}

  /**
   * Checks this host before it joins, which can take a few seconds.
   *
   * @param definitions the cluster's configuration
   */
  public static List<PreflightIssue> here(Definitions definitions) {
    return beforeJoin(FactSource.here(), definitions);
  }

  /** The cluster writes the DRBD configuration of a VM's own volume only after the join. */
  static List<PreflightIssue> beforeJoin(FactSource source, Definitions definitions) {
    Set<String> generated =
        definitions.vms().entrySet().stream()
            .filter(vm -> vm.getValue().existingVolume().isEmpty())
            .map(vm -> vm.getValue().volume(vm.getKey()).value())
            .collect(Collectors.toSet());
    return of(source, definitions.primitives(), generated);
  }

  static List<PreflightIssue> of(FactSource source, List<Primitive> resources) {
    return of(source, resources, Set.of());
  }

  private static List<PreflightIssue> of(
      FactSource source, List<Primitive> resources, Set<String> absentVolumes) {
    List<PreflightIssue> concerns = new ArrayList<>(units(source, resources));
    concerns.addAll(AutostartedVms.of(source, resources));
    concerns.addAll(BootMounts.of(source, resources));
    concerns.addAll(DrbdPromotion.of(source, resources, absentVolumes));
    return concerns;
  }

  private static List<PreflightIssue> units(FactSource source, List<Primitive> resources) {
    Map<String, List<String>> managed = new LinkedHashMap<>();
    for (Primitive resource : resources) {
      units(resource)
          .forEach(unit ->
              managed.computeIfAbsent(unit, _ -> new ArrayList<>()).add(resource.id().value()));
    }
    List<String> names =
        Stream.concat(MANAGERS.stream().map(m -> m.unit + ".service"), managed.keySet().stream())
            .toList();
    List<String> words = new ArrayList<>(List.of("show", PROPERTIES, "--"));
    words.addAll(names);
    String unknown = "cannot list the units that systemd starts";
    String remedy = "as root, run: systemctl list-unit-files";
    String shown;
    try {
      shown = source.output("systemctl", words.toArray(String[]::new));
    } catch (FactSource.ToolFailure e) {
      return List.of(
          PreflightIssue.unseen(SetupCode.CHECK_SKIPPED, unknown + ": " + e.getMessage(), remedy));
    }
    List<Optional<UnitState>> states =
        Stream.of(shown.strip().split("\n\\s*\n")).map(UnitState::parse).toList();
    if (states.size() != names.size()) {
      return List.of(PreflightIssue.unseen(SetupCode.CHECK_SKIPPED, unknown, remedy));
    }
    List<PreflightIssue> found = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      Optional<UnitState> state = states.get(i);
      boolean boots = state.filter(OtherManagers::boots).isPresent();
      if (i < MANAGERS.size()) {
        Manager manager = MANAGERS.get(i);
        // A unit that is a resource of this cluster is supposed to run.
        boolean runs =
            manager.always
                && !managed.containsKey(names.get(i))
                && state.filter(UnitState::up).isPresent();
        if ((boots || runs) && manager.matters(resources)) {
          found.add(manager(manager, runs));
        }
      } else if (boots && !isGuarded(names.get(i), resources)) {
        List<String> of = managed.getOrDefault(names.get(i), List.of());
        found.add(startedTwice(names.get(i), of, state.orElseThrow()));
      } else if (state.filter(s -> s.load().equals("not-found")).isPresent()) {
        found.addAll(missingUnit(source, names.get(i), resources));
      }
    }
    return List.copyOf(found);
  }

  private static boolean isGuarded(String unit, List<Primitive> resources) {
    return resources.stream()
        .anyMatch(r -> UnitGuards.applyTo(r.agent()) && units(r).anyMatch(unit::equals));
  }

  /** The units of OCF agents are only guessed, so those may be missing. */
  private static List<PreflightIssue> missingUnit(
      FactSource source, String unit, List<Primitive> resources) {
    String host = source.text("/proc/sys/kernel/hostname").orElse("this server");
    return resources.stream()
        .filter(r -> r.agent().standard().equals("systemd") && units(r).anyMatch(unit::equals))
        .map(r ->
            PreflightIssue.warns(
                SetupCode.UNIT_MISSING,
                "'" + r.id() + "' cannot run on " + host + ": there is no unit " + unit,
                "install the unit on " + host + " if the resource should be able to run there"))
        .toList();
  }

  /** A unit generated from an init script is never "enabled", but its run levels want it. */
  private static boolean boots(UnitState state) {
    return state.enabled()
        || (state.enablement().equals("generated")
            && state.wantedBy().stream().anyMatch(unit -> !unit.isBlank()));
  }

  private static Stream<String> units(Primitive resource) {
    String type = resource.agent().type();
    return switch (resource.agent().standard()) {
      case "systemd", "lsb" -> Stream.of(type.contains(".") ? type : type + ".service");
      case "ocf" -> UNITS_OF_AGENTS.getOrDefault(type, List.of()).stream().map(u -> u + ".service");
      default -> Stream.of();
    };
  }

  private static PreflightIssue manager(Manager manager, boolean runs) {
    String cause =
        manager.unit
            + (runs ? " is running on this server: it " : " starts at boot: it ")
            + manager.does;
    return manager.rules
        ? PreflightIssue.refuses(SetupCode.OTHER_MANAGER_ACTIVE, cause, manager.remedy)
        : PreflightIssue.warns(SetupCode.OTHER_MANAGER_ACTIVE, cause, manager.remedy);
  }

  private static PreflightIssue startedTwice(String unit, List<String> resources, UnitState state) {
    List<String> by = state.startedBy().isEmpty() ? List.of(unit) : state.startedBy();
    return PreflightIssue.warns(
        SetupCode.STARTED_AT_BOOT,
        "systemd starts "
            + unit
            + " at boot, but the cluster manages this unit as "
            + String.join(", ", resources),
        "systemctl disable " + String.join(" ", by));
  }
}

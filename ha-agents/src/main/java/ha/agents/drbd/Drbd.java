package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Unknown;
import ha.agents.MonitorRounds;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdConf;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdDump;
import ha.host.drbd.DrbdGeneration;
import ha.host.drbd.DrbdOptions;
import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdStatistics;
import ha.host.drbd.Events2;
import ha.host.drbd.ProcDrbd;
import ha.host.view.HostView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;

/** Runs the DRBD tools for one operation on one resource. */
final class Drbd {
  private static final Duration LOOK = Duration.ofSeconds(15);
  private static final Duration GENERATION = Duration.ofSeconds(3);
  private static final Duration DUMP = Duration.ofSeconds(5);

  private final String resource;
  private final ToolRun tools;
  private final Path module;
  private final Path system;
  private List<Integer> unlistedMinors = List.of();
  private Optional<DrbdConf> configuration = Optional.empty();
  private List<DrbdDump.DrbdAddress> addresses = List.of();
  private Optional<String> generation = Optional.empty();
  private boolean mayAllowTwoPrimaries;
  private boolean misconfigured;

  /** Present if this operation uses the host view, and runs no query of its own. */
  private Optional<SteadyReplica> steady = Optional.empty();

  private String sharedCounters = "";

  Drbd(AgentCall call, String resource, Path system) {
    this.resource = resource;
    this.tools = new ToolRun(call);
    this.system = system;
    this.module = system.resolve("sys/module/drbd");
  }

  /** The result of querying the kernel for the resource. */
  sealed interface Found {
    /** The resource exists in the kernel. */
    record There(DrbdState state) implements Found {}

    /** The resource certainly does not exist in the kernel. */
    record Absent() implements Found {}

    /** The query failed. */
    record Unclear(AgentResult result) implements Found {}

    /** The query's failure if there was one, otherwise {@code absent}. */
    default AgentResult otherwise(AgentResult absent) {
      return this instanceof Unclear(AgentResult result) ? result : absent;
    }

    /** Ignores the volumes whose number is not {@code wanted}. */
    static Found in(String resource, String events, IntPredicate wanted) {
      try {
        return Events2.read(resource, events, wanted).<Found>map(There::new).orElse(new Absent());
      } catch (IllegalArgumentException e) {
        return unknown(String.valueOf(e.getMessage()));
      }
    }

    static Found unknown(String reason) {
      return new Unclear(new Unknown(reason));
    }
  }

  Found look() throws InterruptedException {
    if (!Files.exists(module)) {
      // Without the module there is no resource, and a query must not load the module.
      return new Found.Absent();
    }
    String fileBefore = file();
    Answer answer = tools.readWithin(queryTimeout(), DrbdDriver.states().words());
    return switch (answer) {
      case Answer.Lost lost when lost.result() instanceof Failed failed ->
          Found.unknown("the DRBD module is loaded, but " + failed.reason());
      case Answer.Lost lost -> new Found.Unclear(lost.result());
      case Answer.Exited exited when !exited.ok() ->
          Found.unknown(exited.words("drbdsetup events2"));
      case Answer.Exited exited -> interpret(exited.output(), fileBefore);
    };
  }

  private Found interpret(String events, String fileBefore) {
    Found found = listedDisks(events, fileBefore);
    return found instanceof Found.There(DrbdState state) && ManagedDrbdFile.isSingle(fileBefore)
        ? new Found.There(state.asSingle())
        : found;
  }

  /** True if the host view shows the same state. This operation then reuses the earlier answers. */
  boolean isUnchanged(SteadyReplica earlier, HostView view)
      throws InterruptedException, TimeoutException {
    AgentCall call = tools.call();
    sharedCounters =
        view.drbd()
            .read(MonitorRounds.of(call, LOOK), DrbdDriver.allStatistics())
            .map(all -> all.get(resource))
            .orElse("");
    steady =
        Optional.of(earlier)
            .filter(
                _ -> interpret(sharedCounters, file()).equals(new Found.There(earlier.state())));
    return steady.isPresent();
  }

  /**
   * Present if the replica is healthy, and this monitor has left nothing for the next one to retry.
   */
  Optional<SteadyReplica> asSteady(DrbdState state) {
    return steady.or(() ->
        generation
            .filter(_ -> state.isInSync() && !state.isSuspended() && !mayAllowTwoPrimaries)
            .map(text -> new SteadyReplica(state, text, tools.call().clock().now())));
  }

  /** A failed stop fences the node, so a slow query may use all of the operation's time. */
  private Duration queryTimeout() {
    return switch (tools.call().operation()) {
      case STOP, FORCE_STOP, DEMOTE -> tools.call().remaining();
      default -> LOOK;
    };
  }

  /**
   * Ignores a disk that a job is adding or deleting, because no guest uses it. The job can change
   * the file during the query, so a disk must be listed both before and after it.
   */
  private Found listedDisks(String events, String fileBefore) {
    Found all = Found.in(resource, events, _ -> true);
    if (!(all instanceof Found.There(DrbdState state)) || state.volumes().size() < 2) {
      unlistedMinors = List.of();
      return all;
    }
    String fileAfter = file();
    IntPredicate unlisted =
        disk -> ManagedDrbdFile.omits(fileBefore, disk) || ManagedDrbdFile.omits(fileAfter, disk);
    unlistedMinors =
        state.volumes().stream()
            .filter(volume -> unlisted.test(volume.number()))
            .map(DrbdState.Volume::minor)
            .toList();
    return Found.in(resource, events, unlisted.negate());
  }

  boolean isSingle() {
    return ManagedDrbdFile.isSingle(file());
  }

  /** Runs {@code up} or {@code adjust}. A single replica must not keep listening for a peer. */
  AgentResult bringUp(DrbdAction command) throws InterruptedException {
    Answer answer = run(command);
    AgentResult result =
        isManaged() && answer.written().isEmpty() && reportsMissingAddress(answer)
            ? bringUpWithoutAddress(command)
            : result(command.title(), answer);
    if (result instanceof Ok && isSingle()) {
      admin(DrbdAction.DISCONNECT);
    }
    return result;
  }

  /**
   * A port without a carrier can lose its address, which drbdadm requires but the kernel does not.
   * The replica is then StandAlone until {@link Reconnection} finds the address.
   */
  private AgentResult bringUpWithoutAddress(DrbdAction action) throws InterruptedException {
    Optional<List<List<String>>> commands =
        tools.query(LOOK, DrbdDriver.commandsOf(action, resource));
    if (commands.isEmpty()) {
      return admin(action);
    }
    misconfigured = false;
    for (List<String> command : commands.get()) {
      AgentResult result = result(command.getFirst(), tools.change(command));
      if (!(result instanceof Ok)) {
        return result;
      }
    }
    return AgentResult.OK;
  }

  /** True if the replica is StandAlone, and cannot connect because its address is missing. */
  boolean waitsForAddress(DrbdState state) throws InterruptedException {
    return state.isGivenUp()
        && isManaged()
        && reportsMissingAddress(runBriefly(DrbdAction.CHECK_CONFIGURATION));
  }

  /** True if the last change was refused because of DRBD's configuration. A retry is useless. */
  boolean isMisconfigured() {
    return misconfigured;
  }

  boolean isManaged() {
    return ManagedDrbdFile.isManaged(file());
  }

  /** True if the resource's own file lists more than one disk. */
  boolean hasSeveralDisks() {
    return ManagedDrbdFile.disks(file()).size() > 1;
  }

  ProcDrbd proc() {
    return new ProcDrbd(read("/proc/drbd"));
  }

  private String file() {
    return read(ManagedDrbdFile.path(resource));
  }

  private String read(String path) {
    try {
      return Files.readString(system.resolve(path.substring(1)), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  /** Promotes a disk that a job has added to a Primary. The next monitor retries a failure. */
  void promoteNewDisks(DrbdState state) throws InterruptedException {
    if (state.volumes().size() > 1
        && state.isPrimary()
        && state.isInSync()
        && isManaged()
        && proc().hasMixedRoles(state.volumes().stream().map(DrbdState.Volume::minor).toList())) {
      adminBriefly(DrbdAction.PRIMARY);
    }
  }

  /** The settings in {@code drbd.conf}. They are not read while all replicas are in sync. */
  DrbdConf configuration(DrbdState state) throws InterruptedException {
    return state.isInSync() ? DrbdConf.UNKNOWN : configuration();
  }

  DrbdConf configuration() throws InterruptedException {
    if (configuration.isEmpty()) {
      Optional<DrbdDump> dump = tools.query(DUMP, DrbdDriver.dump(resource));
      configuration = Optional.of(dump.map(DrbdDump::settings).orElse(DrbdConf.UNKNOWN));
      addresses = dump.map(all -> all.addresses(resource)).orElse(List.of());
    }
    return configuration.get();
  }

  /** The replication addresses of all hosts in {@code drbd.conf}. */
  List<DrbdDump.DrbdAddress> addresses() throws InterruptedException {
    configuration();
    return addresses;
  }

  /** Loads the kernel module if necessary. */
  AgentResult load() throws InterruptedException {
    return Files.exists(module)
        ? AgentResult.OK
        : result("modprobe drbd", tools.change("modprobe", "drbd"));
  }

  /** Runs {@code drbdadm COMMAND RESOURCE}. */
  AgentResult admin(DrbdAction command) throws InterruptedException {
    return result(command.title(), run(command));
  }

  private Answer run(DrbdAction command) throws InterruptedException {
    Answer answer = tools.change(command.on(resource));
    misconfigured =
        answer instanceof Answer.Exited(int code, String output)
            && code != 0
            && DrbdDriver.reportsUnusableConfiguration(code, output);
    return answer;
  }

  /** The kernel calls its handler through drbdadm, so this matters most when that tool fails. */
  void resumeIo(DrbdState state) throws InterruptedException {
    run(DrbdAction.RESUME_IO);
    if (misconfigured) {
      for (DrbdState.Volume volume : state.volumes()) {
        tools.change(DrbdDriver.resumeIo(volume.minor()));
      }
    }
  }

  AgentResult allowTwoPrimaries(boolean allowed) throws InterruptedException {
    return admin(allowed ? DrbdAction.ALLOW_TWO_PRIMARIES : DrbdAction.FORBID_TWO_PRIMARIES);
  }

  /** The kernel's setting, which may differ from {@code drbd.conf}. */
  boolean allowsTwoPrimaries() throws InterruptedException {
    Optional<DrbdOptions> options =
        steady.isPresent() ? Optional.empty() : tools.query(DUMP, DrbdDriver.options(resource));
    mayAllowTwoPrimaries = options.map(DrbdOptions::allowsTwoPrimaries).orElse(true);
    return options.isPresent() && mayAllowTwoPrimaries;
  }

  Optional<DrbdStatistics> statistics() throws InterruptedException {
    return DrbdStatistics.parse(resource, counters());
  }

  /** The input for {@link DrbdStatistics}; empty if the tool does not answer. */
  String counters() throws InterruptedException {
    return steady.isPresent()
        ? sharedCounters
        : tools.query(DUMP, DrbdDriver.statistics(resource)).orElse("");
  }

  /** Removes the resource from the kernel; needs no configuration. */
  AgentResult down() throws InterruptedException {
    return result("drbdsetup down", tools.change(DrbdDriver.down(resource)));
  }

  /** Demotes the resource. Uses {@code drbdsetup} if DRBD's configuration is unusable. */
  AgentResult secondary(DrbdState state) throws InterruptedException {
    for (int minor : unlistedMinors) {
      tools.change(DrbdDriver.demote(Integer.toString(minor)));
    }
    Answer configured = run(DrbdAction.SECONDARY);
    if (!misconfigured) {
      return result(DrbdAction.SECONDARY.title(), configured);
    }
    if (tools.change(DrbdDriver.demote(resource)).written().isEmpty()) {
      for (DrbdState.Volume volume : state.volumes()) {
        Answer answer = tools.change(DrbdDriver.demote(Integer.toString(volume.minor())));
        AgentResult byMinor = result("drbdsetup secondary", answer);
        if (!(byMinor instanceof Ok)) {
          return byMinor;
        }
      }
    }
    return AgentResult.OK;
  }

  /** The combined generation of all volumes; empty if the tool does not answer quickly. */
  Optional<String> generation(DrbdState state) throws InterruptedException {
    if (steady.isPresent()) {
      return steady.map(SteadyReplica::generation);
    }
    generation =
        tools.query(GENERATION, DrbdDriver.generations(resource)).orElse(List.of()).stream()
            // With several peers, the lines of the nodes do not correspond to each other.
            .limit(state.connections().size() > 1 ? 1 : Math.max(1, state.volumes().size()))
            .reduce(DrbdGeneration::plus)
            .map(DrbdGeneration::text);
    return generation;
  }

  /** The metadata of all volumes. Empty if it cannot be read, and no elements if there is none. */
  Optional<List<DrbdGeneration>> metadata() throws InterruptedException {
    Answer answer = tools.change(DrbdDriver.generations(resource).words());
    if (answer.written().isEmpty()
        && (isUnconfigured(answer)
            || configuration().diskless().contains(tools.call().node().value()))) {
      return Optional.of(List.of());
    }
    return answer.written().flatMap(DrbdDriver.generations(resource)::tryRead);
  }

  /** Runs {@code drbdadm COMMAND RESOURCE} in a monitor, which a hanging disk must not fail. */
  AgentResult adminBriefly(DrbdAction command) throws InterruptedException {
    return result(command.title(), runBriefly(command));
  }

  private Answer runBriefly(DrbdAction command) throws InterruptedException {
    return tools.changeBy(tools.call().clock().now().plus(DUMP), command.on(resource));
  }

  private static boolean reportsMissingAddress(Answer answer) {
    return answer instanceof Answer.Exited exited
        && DrbdDriver.reportsMissingAddress(exited.output());
  }

  /** DRBD's name of the resource. */
  String name() {
    return resource;
  }

  private static AgentResult result(String what, Answer answer) {
    return answer instanceof Answer.Exited exited
            && !exited.ok()
            && DrbdDriver.reportsUnknownResource(exited.output())
        ? AgentResult.invalid(exited.words(what))
        : answer.result(what);
  }

  private static boolean isUnconfigured(Answer answer) {
    return answer instanceof Answer.Exited exited
        && !exited.ok()
        && DrbdDriver.reportsNoConfiguration(exited.output());
  }
}

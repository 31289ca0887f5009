package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Unknown;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** Runs the DRBD tools for one operation on one resource. */
final class Drbd {
  private static final Duration LOOK = Duration.ofSeconds(15);
  private static final Duration GENERATION = Duration.ofSeconds(3);
  private static final Duration DUMP = Duration.ofSeconds(5);
  private static final Pattern TWO_PRIMARIES = Pattern.compile("allow-two-primaries\\s+yes");

  private final String resource;
  private final ToolRun tools;
  private final Path module;
  private final Path system;
  private List<Integer> unlistedMinors = List.of();
  private Optional<DrbdConf> configuration = Optional.empty();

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
    Answer answer =
        tools.readWithin(queryTimeout(), List.of("drbdsetup", "events2", "--now", "all"));
    return switch (answer) {
      case Answer.Lost lost when lost.result() instanceof Failed failed ->
          Found.unknown("the DRBD module is loaded, but " + failed.reason());
      case Answer.Lost lost -> new Found.Unclear(lost.result());
      case Answer.Exited exited when !exited.ok() ->
          Found.unknown(exited.words("drbdsetup events2"));
      case Answer.Exited exited -> {
        Found found = listedDisks(exited.output(), fileBefore);
        yield found instanceof Found.There(DrbdState state) && ManagedDrbdFile.isSingle(fileBefore)
            ? new Found.There(state.asSingle())
            : found;
      }
    };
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
    Found all = Events2.read(resource, events);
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
    return Events2.read(resource, events, unlisted.negate());
  }

  boolean isSingle() {
    return ManagedDrbdFile.isSingle(file());
  }

  /** Runs {@code up} or {@code adjust}. A single replica must not keep listening for a peer. */
  AgentResult bringUp(String command) throws InterruptedException {
    AgentResult result = admin(command);
    if (result instanceof Ok && isSingle()) {
      admin("disconnect");
    }
    return result;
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
      adminBriefly("primary");
    }
  }

  /** The settings in {@code drbd.conf}. They are not read while all replicas are in sync. */
  DrbdConf configuration(DrbdState state) throws InterruptedException {
    return state.isInSync() ? DrbdConf.UNKNOWN : configuration();
  }

  DrbdConf configuration() throws InterruptedException {
    if (configuration.isEmpty()) {
      Answer answer = tools.readWithin(DUMP, List.of("drbdadm", "dump", resource, "--verbose"));
      configuration = Optional.of(answer.written().map(DrbdConf::read).orElse(DrbdConf.UNKNOWN));
    }
    return configuration.get();
  }

  /** Loads the kernel module if necessary. */
  AgentResult load() throws InterruptedException {
    return Files.exists(module)
        ? AgentResult.OK
        : result("modprobe drbd", tools.change("modprobe", "drbd"));
  }

  /** Runs {@code drbdadm COMMAND RESOURCE}. */
  AgentResult admin(String command) throws InterruptedException {
    return result("drbdadm " + command, tools.change("drbdadm", command, resource));
  }

  AgentResult allowTwoPrimaries(boolean allowed) throws InterruptedException {
    String option = "--allow-two-primaries=" + (allowed ? "yes" : "no");
    return result("drbdadm net-options", tools.change("drbdadm", "net-options", option, resource));
  }

  /** The kernel's setting, which may differ from {@code drbd.conf}. */
  boolean allowsTwoPrimaries() throws InterruptedException {
    Answer answer = tools.readWithin(DUMP, List.of("drbdsetup", "show", resource));
    return TWO_PRIMARIES.matcher(answer.written().orElse("")).find();
  }

  Optional<DrbdStatistics> statistics() throws InterruptedException {
    return DrbdStatistics.parse(resource, counters());
  }

  /** The input for {@link DrbdStatistics}; empty if the tool does not answer. */
  String counters() throws InterruptedException {
    return tools.readWithin(DUMP, DrbdStatistics.command(resource)).written().orElse("");
  }

  /** Removes the resource from the kernel; needs no configuration. */
  AgentResult down() throws InterruptedException {
    return result("drbdsetup down", tools.change("drbdsetup", "down", resource));
  }

  /** Demotes the resource. Uses {@code drbdsetup} if it is no longer in DRBD's configuration. */
  AgentResult secondary(DrbdState state) throws InterruptedException {
    for (int minor : unlistedMinors) {
      tools.change("drbdsetup", "secondary", Integer.toString(minor));
    }
    AgentResult result = admin("secondary");
    if (!isUnconfigured(result)) {
      return result;
    }
    if (tools.change("drbdsetup", "secondary", resource).written().isEmpty()) {
      for (DrbdState.Volume volume : state.volumes()) {
        Answer answer = tools.change("drbdsetup", "secondary", Integer.toString(volume.minor()));
        AgentResult byMinor = result("drbdsetup secondary", answer);
        if (!(byMinor instanceof Ok)) {
          return byMinor;
        }
      }
    }
    return AgentResult.OK;
  }

  /** Whether drbdadm failed because its configuration lacks the resource. */
  private static boolean isUnconfigured(AgentResult problem) {
    String reason = problem.reason();
    return reason.contains("not defined in your config") || reason.contains("Can not open");
  }

  /** The combined generation of all volumes; empty if the tool does not answer quickly. */
  Optional<String> generation(DrbdState state) throws InterruptedException {
    Answer answer = tools.readWithin(GENERATION, List.of("drbdadm", "get-gi", resource));
    return DrbdGeneration.parse(answer.written().orElse("")).stream()
        // With several peers, the lines of the nodes do not correspond to each other.
        .limit(state.connections().size() > 1 ? 1 : Math.max(1, state.volumes().size()))
        .reduce(DrbdGeneration::plus)
        .map(DrbdGeneration::text);
  }

  /** The metadata of all volumes. Empty if it cannot be read, and no elements if there is none. */
  Optional<List<DrbdGeneration>> metadata() throws InterruptedException {
    Answer answer = tools.change("drbdadm", "get-gi", resource);
    if (answer.written().isEmpty()
        && (isUnconfigured(answer.result("drbdadm get-gi"))
            || configuration().diskless().contains(tools.call().node().value()))) {
      return Optional.of(List.of());
    }
    return answer.written().map(DrbdGeneration::parse);
  }

  /** Runs {@code drbdadm COMMAND RESOURCE} in a monitor, which a hanging disk must not fail. */
  AgentResult adminBriefly(String command) throws InterruptedException {
    return result(
        "drbdadm " + command,
        tools.changeBy(
            tools.call().clock().now().plus(DUMP), List.of("drbdadm", command, resource)));
  }

  /** DRBD's name of the resource. */
  String name() {
    return resource;
  }

  private static AgentResult result(String what, Answer answer) {
    return answer instanceof Answer.Exited exited
            && !exited.ok()
            && exited.output().contains("not defined in your config")
        ? AgentResult.invalid(exited.words(what))
        : answer.result(what);
  }
}

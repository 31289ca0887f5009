package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.Following;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs {@code virsh} against one libvirt daemon. Decisions use exit codes and documented output,
 * never error messages.
 *
 * @param responseTimeout the maximum time for one command; see {@link #timeout}
 */
record Virsh(AgentCall call, String uri, Duration responseTimeout) {
  static final Duration LOCAL_RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** A shorter wait for an answer does not show that libvirtd hangs. */
  private static final Duration MIN_HANG = Duration.ofSeconds(1);

  /** The namespace of a metadata element that is set for the duration of a migration. */
  private static final String MIGRATION_MARK = "urn:ha:migration";

  private static final String SEPARATOR = "=end-of-query=";

  static Virsh local(AgentCall call) {
    return new Virsh(
        call,
        call.parameter("connection").orElse("qemu:///system"),
        Durations.max(LOCAL_RESPONSE_TIMEOUT, call.timeout().dividedBy(3)));
  }

  /** The same connection, for commands that must not take longer than {@code limit}. */
  Virsh within(Duration limit) {
    return new Virsh(call, uri, Durations.min(responseTimeout, limit));
  }

  /** One hanging command leaves half of the remaining time for the rest of the operation. */
  private Duration timeout() {
    return Durations.min(
        responseTimeout, Durations.max(LOCAL_RESPONSE_TIMEOUT, call.remaining().dividedBy(2)));
  }

  List<String> commandLine(String... arguments) {
    List<String> words = new ArrayList<>(List.of("virsh", "--quiet", "--connect=" + uri));
    words.addAll(List.of(arguments));
    return words;
  }

  /** Runs a command that normally returns immediately. The answer includes error messages. */
  Answer run(String... arguments) throws InterruptedException {
    return runUntil(call.clock().now().plus(timeout()), arguments);
  }

  Answer runUntil(MonoTime deadline, String... arguments) throws InterruptedException {
    return new ToolRun(call).changeBy(deadline, commandLine(arguments));
  }

  /** The complete standard output of a command; empty if the command failed. */
  Optional<String> read(String... arguments) throws InterruptedException {
    return query(arguments).written();
  }

  /**
   * Runs several queries over one connection, and returns the output of each. A failed query has no
   * output. The map is empty if the last query has failed.
   */
  Map<List<String>, String> readAll(List<List<String>> queries) throws InterruptedException {
    String script = script(queries.stream(), "; echo " + SEPARATOR + "; ");
    String[] outputs = read(script).map(all -> all.split(SEPARATOR, -1)).orElse(new String[0]);
    return outputs.length != queries.size()
        ? Map.of()
        : IntStream.range(0, outputs.length)
            .boxed()
            .collect(Collectors.toMap(queries::get, i -> outputs[i].strip()));
  }

  /** Runs several commands in one process. Only the last one determines the exit code. */
  private Answer runAll(List<List<String>> first, String... last) throws InterruptedException {
    return run(script(Stream.concat(first.stream(), Stream.of(List.of(last))), "; "));
  }

  private static String script(Stream<List<String>> commands, String delimiter) {
    return commands
        .map(words ->
            words.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ")))
        .collect(Collectors.joining(delimiter));
  }

  private Answer query(String... arguments) throws InterruptedException {
    return new ToolRun(call).readWithin(timeout(), commandLine(arguments));
  }

  /** Passes each start, pause or stop of a domain to {@code lines}, until it is closed. */
  Following followEvents(String uuid, Consumer<String> lines) {
    List<String> words = commandLine("event", "--loop", "--event=lifecycle", "--domain=" + uuid);
    return call.commands().follow(Command.of(words, Tools.environment()), lines);
  }

  DomainStatus status(ManagedDomain domain) throws InterruptedException {
    if (domain.uuid().isEmpty()) {
      return statusFromList(domain, Optional.of("virsh list failed"));
    }
    String uuid = domain.uuid().get();
    boolean enoughTime = hasTimeToDetectAHang();
    return switch (run("domstate", "--reason", uuid)) {
      case Answer.Lost lost -> noAnswer(lost, enoughTime);
      case Answer.Exited exited when exited.ok() -> {
        // Warnings from ssh can precede the state.
        String state = exited.output().strip().lines().reduce("", (_, later) -> later);
        yield DomainStatus.stateName(state).equals("shut off")
            ? new DomainStatus.Inactive(Optional.empty())
            : new DomainStatus.Active(uuid, state);
      }
      case Answer.Exited failed -> statusFromList(domain, Optional.of(failed.words("virsh")));
    };
  }

  /** The result does not depend on {@code probablyActive}, but a right guess saves one query. */
  DomainStatus status(ManagedDomain domain, boolean probablyActive) throws InterruptedException {
    return probablyActive ? status(domain) : statusFromList(domain, Optional.empty());
  }

  /**
   * Only a successful listing proves that libvirt does not have a domain.
   *
   * @param error empty if the domain's state has not been queried yet
   */
  private DomainStatus statusFromList(ManagedDomain domain, Optional<String> error)
      throws InterruptedException {
    boolean enoughTime = hasTimeToDetectAHang();
    Answer answer = query("list", "--all", "--uuid", "--name");
    if (answer instanceof Answer.Lost lost) {
      return noAnswer(lost, enoughTime);
    }
    Optional<String> list = answer.written();
    if (list.isEmpty() || domain.uuid().filter(list.get()::contains).isPresent()) {
      return error.isEmpty()
          ? status(domain)
          : new DomainStatus.Unreachable(error.get(), list.isPresent());
    }
    Optional<String> sameName =
        list.get()
            .lines()
            .map(line -> line.strip().split(" +", 2))
            .filter(words -> words.length == 2 && words[1].equals(domain.name()))
            .map(words -> words[0])
            .findFirst();
    return domain.uuid().isEmpty() && sameName.isPresent()
        ? status(domain.withUuid(sameName.get()))
        : new DomainStatus.Inactive(sameName);
  }

  private boolean hasTimeToDetectAHang() {
    return call.remaining().compareTo(Durations.max(timeout(), MIN_HANG)) > 0;
  }

  private static DomainStatus noAnswer(Answer.Lost lost, boolean enoughTime) {
    boolean timedOut = lost.result() instanceof AgentResult.TimedOut;
    return timedOut && !enoughTime
        ? new DomainStatus.OutOfTime(lost.result())
        : new DomainStatus.Unreachable(lost.result().reason(), timedOut);
  }

  Answer pingGuestAgent(String uuid) throws InterruptedException {
    return query("qemu-agent-command", uuid, "--timeout=2", "{\"execute\":\"guest-ping\"}");
  }

  /** The mark travels with the domain. It distinguishes our pause from an administrator's. */
  enum MigrationMark {
    NONE,
    RESUME,
    STAY_PAUSED,
    UNKNOWN
  }

  /** The commands in {@code first} run in the same process, and may fail. */
  Answer markMigrating(String uuid, boolean paused, List<List<String>> first)
      throws InterruptedException {
    String element = paused ? "<migration paused='yes'/>" : "<migration/>";
    return runAll(
        first, "metadata", uuid, MIGRATION_MARK, "--live", "--key=ha", "--set=" + element);
  }

  MigrationMark migrationMark(String uuid) throws InterruptedException {
    Answer answer = query("metadata", uuid, MIGRATION_MARK, "--live");
    return answer
        .written()
        // Without the element, virsh 9.0 fails, but virsh 11.3 prints an empty line and succeeds.
        .filter(xml -> !xml.isBlank())
        .map(xml -> xml.contains("paused=") ? MigrationMark.STAY_PAUSED : MigrationMark.RESUME)
        .orElse(answer instanceof Answer.Lost ? MigrationMark.UNKNOWN : MigrationMark.NONE);
  }

  boolean isMarkedMigrating(String uuid) throws InterruptedException {
    MigrationMark mark = migrationMark(uuid);
    return mark == MigrationMark.RESUME || mark == MigrationMark.STAY_PAUSED;
  }

  void unmarkMigrating(String uuid) throws InterruptedException {
    unmarkMigrating(uuid, List.of());
  }

  void unmarkMigrating(String uuid, List<List<String>> first) throws InterruptedException {
    runAll(first, "metadata", uuid, MIGRATION_MARK, "--live", "--remove");
  }
}

package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Operation;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.Following;
import ha.agents.vm.MigrationLimit;
import ha.host.ToolQuery;
import ha.host.libvirt.BatchOutput;
import ha.host.libvirt.DomainState;
import ha.host.libvirt.LibvirtDriver;
import ha.host.libvirt.LibvirtMigration.MigrationMark;
import ha.host.libvirt.LifecycleEvent;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs the commands of a {@link LibvirtDriver} within the time of one operation. Decisions use exit
 * codes and documented output, never error messages.
 *
 * @param responseTimeout the maximum time for one command; see {@link #timeout}
 */
record Virsh(AgentCall call, LibvirtDriver driver, Duration responseTimeout) {
  static final Duration LOCAL_RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** A shorter wait for an answer does not show that libvirtd hangs. */
  private static final Duration MIN_HANG = Duration.ofSeconds(1);

  static Virsh local(AgentCall call) {
    Duration patience =
        call.operation() == Operation.MIGRATE_TO
            ? Durations.min(call.timeout(), MigrationLimit.MAX_HANG)
            : call.timeout();
    return new Virsh(
        call,
        call.parameter("connection").map(LibvirtDriver::new).orElse(LibvirtDriver.SYSTEM),
        Durations.max(LOCAL_RESPONSE_TIMEOUT, patience.dividedBy(3)));
  }

  /** The same connection, for commands that must not take longer than {@code limit}. */
  Virsh within(Duration limit) {
    return new Virsh(call, driver, Durations.min(responseTimeout, limit));
  }

  /** One hanging command leaves half of the remaining time for the rest of the operation. */
  private Duration timeout() {
    return Durations.min(
        responseTimeout, Durations.max(LOCAL_RESPONSE_TIMEOUT, call.remaining().dividedBy(2)));
  }

  /** Runs a command that normally returns immediately. The answer includes error messages. */
  Answer run(List<String> command) throws InterruptedException {
    return runUntil(call.clock().now().plus(timeout()), command);
  }

  Answer runUntil(MonoTime deadline, List<String> command) throws InterruptedException {
    return new ToolRun(call).changeBy(deadline, command);
  }

  /** Empty if the query has failed. */
  <T> Optional<T> read(ToolQuery<T> query) throws InterruptedException {
    return new ToolRun(call).query(timeout(), query);
  }

  /** Runs several queries over one connection. */
  BatchOutput readAll(ToolQuery<?>... queries) throws InterruptedException {
    return read(driver.batch(queries)).orElse(BatchOutput.FAILED);
  }

  private Answer query(List<String> command) throws InterruptedException {
    return new ToolRun(call).readWithin(timeout(), command);
  }

  /** Reports each start, pause or stop of a domain, until it is closed. */
  Following followEvents(String uuid, Consumer<LifecycleEvent> events) {
    return call.commands()
        .follow(
            Command.of(driver.eventsOf(uuid), Tools.environment()),
            line -> LifecycleEvent.parse(line).ifPresent(events));
  }

  DomainStatus status(ManagedDomain domain) throws InterruptedException {
    if (domain.uuid().isEmpty()) {
      return statusFromList(domain, Optional.of("virsh list failed"));
    }
    String uuid = domain.uuid().get();
    boolean enoughTime = hasTimeToDetectAHang();
    ToolQuery<DomainState> query = driver.state(uuid);
    return switch (run(query.words())) {
      case Answer.Lost lost -> noAnswer(lost, enoughTime);
      case Answer.Exited exited when exited.ok() -> {
        DomainState state = query.reader().apply(exited.output());
        yield state.isShutOff()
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
    ToolQuery<Map<String, String>> query = driver.namesByUuid();
    Answer answer = query(query.words());
    if (answer instanceof Answer.Lost lost) {
      return noAnswer(lost, enoughTime);
    }
    Optional<Map<String, String>> list = answer.written().flatMap(query::tryRead);
    if (list.isEmpty() || domain.uuid().filter(list.get()::containsKey).isPresent()) {
      return error.isEmpty()
          ? status(domain)
          : new DomainStatus.Unreachable(error.get(), list.isPresent());
    }
    Optional<String> sameName =
        list.get().entrySet().stream()
            .filter(other -> other.getValue().equals(domain.name()))
            .map(Map.Entry::getKey)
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
    return query(driver.pingAgent(uuid, Duration.ofSeconds(2)));
  }

  MigrationMark migrationMark(String uuid) throws InterruptedException {
    ToolQuery<MigrationMark> query = driver.migration(uuid).mark();
    Answer answer = query(query.words());
    return answer
        .written()
        .flatMap(query::tryRead)
        .orElse(answer instanceof Answer.Lost ? MigrationMark.UNKNOWN : MigrationMark.NONE);
  }

  boolean isMarkedMigrating(String uuid) throws InterruptedException {
    MigrationMark mark = migrationMark(uuid);
    return mark == MigrationMark.RESUME || mark == MigrationMark.STAY_PAUSED;
  }
}

package ha.simulation.commands;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.model.ResourceId;
import ha.model.backup.StoredBackup;
import ha.model.key.Spelling;
import ha.model.ledger.ApiToken;
import ha.simulation.commands.Fact.FactKind;
import ha.simulation.commands.OwnerCommand.CommandKind;
import ha.simulation.fault.Injector;
import ha.simulation.oracle.Violation;
import ha.simulation.world.Counters;
import ha.vm.simulated.SimulatedDomain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs an owner's commands on two clusters that share a repository. After each command, it compares
 * every disk, snapshot, backup and token with the model. Use it once.
 */
public final class CommandSequence {
  public static final int LENGTH = 40;
  private static final Instant START = Instant.parse("2030-01-01T12:00:00Z");

  private final MemoryRepository repository = new MemoryRepository();
  private final Map<Boolean, CommandCluster> clusters = new HashMap<>();
  private final Lineage lineage = new Lineage();
  private final Counters counters = new Counters();
  private final List<OwnerCommand> commands = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();

  /** For the files in which the servers track changes. */
  private final Path files =
      CommandServer.unchecked(() -> Files.createTempDirectory("ha-commands"));

  private Instant now = START;
  private long stamps;

  /** Returns the first violation. The starts and stops around a rename do not count as commands. */
  public Optional<Violation> runRandom(long seed) {
    CommandGenerator generator = new CommandGenerator(seed);
    return firstViolation(() ->
        IntStream.range(0, LENGTH).forEach(_ -> generator.next(this::observe).forEach(this::run)));
  }

  public Optional<Violation> run(List<OwnerCommand> sequence) {
    return firstViolation(() -> sequence.forEach(this::run));
  }

  private Optional<Violation> firstViolation(Runnable sequence) {
    try {
      sequence.run();
      return Optional.empty();
    } catch (BrokenRule e) {
      return Optional.of(new Violation(e.rule, String.valueOf(e.getMessage()), elapsed()));
    } catch (RuntimeException e) {
      StringWriter stack = new StringWriter();
      e.printStackTrace(new PrintWriter(stack));
      return Optional.of(new Violation("exception", stack.toString(), elapsed()));
    } finally {
      deleteFiles();
    }
  }

  /** The commands that have run, including the one with the violation. */
  public List<OwnerCommand> commands() {
    return List.copyOf(commands);
  }

  /** The same as a shell script, with each outcome as a comment. */
  public List<String> lines() {
    return List.copyOf(lines);
  }

  public Counters counters() {
    return counters;
  }

  public Duration elapsed() {
    return Duration.between(START, now);
  }

  private void deleteFiles() {
    try (Stream<Path> all = Files.walk(files)) {
      for (Path file : all.toList().reversed()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Instant tick() {
    now = now.plusSeconds(1);
    return now;
  }

  private CommandCluster cluster(boolean spare) {
    return clusters.computeIfAbsent(
        spare, _ -> new CommandCluster(repository, this::tick, files.resolve("spare-" + spare)));
  }

  private Facts observe(boolean spare) {
    return ClusterObserver.observe(cluster(spare), repository);
  }

  private void run(OwnerCommand command) {
    commands.add(command);
    lines.add(command.text());
    CommandCluster cluster = cluster(command.onSpare());
    Facts before = letGuestsWrite(cluster);
    Map<String, String> volumeNames = new HashMap<>();
    cluster.leader.record().volumes().forEach(one -> volumeNames.put(one.id(), one.name().value()));
    cluster.stoppedGuests.clear();
    cluster.hasLostPower = false;

    CommandExecution execution = new CommandExecution(command, cluster, repository, now);
    Optional<ApiError> refusal = Optional.empty();
    try {
      execution.run();
    } catch (Refusal e) {
      refusal = Optional.of(e.error());
    } finally {
      describe(command, execution, refusal);
    }

    Facts after = observe(command.onSpare());
    boolean done = refusal.isEmpty() && execution.failedJob.isEmpty();
    checkChoice(command, before, execution.backup);
    checkOutcome(command, before, execution, refusal);
    List<String> backups =
        command.kind() == CommandKind.PRUNE
            ? lineage.expired(command.onSpare(), before)
            : execution.backup.stream().toList();
    Facts expected =
        refusal.isPresent()
            ? before
            : new ExpectedFacts(
                    command,
                    before,
                    after,
                    cluster.leader.definitions(),
                    lineage.volumeOf(command.onSpare(), command.name()).orElse(""))
                .result(
                    backups,
                    backups.stream()
                        .flatMap(id -> Stream.ofNullable(repository.manifests().get(id)))
                        .noneMatch(backup -> backup.volume().orElseThrow().hasFiles()));
    requireSame(expected, done ? expected : before, after);
    if (refusal.isEmpty() && command.kind() != CommandKind.STOP) {
      new PreviewOracle(before, after, volumeNames)
          .check(command, execution.preview, cluster.stoppedGuests, done);
    }
    lineage.update(command, after, done, backups, repository::baseOf);
    checkMethod(command, before, after);
    checkTokens(command.onSpare(), after);
  }

  private void describe(
      OwnerCommand command, CommandExecution execution, Optional<ApiError> refusal) {
    List<String> remarks = new ArrayList<>();
    if (command.onSpare()) {
      remarks.add("on the spare servers");
    }
    command
        .powerLoss()
        .filter(_ -> cluster(command.onSpare()).hasLostPower)
        .ifPresent(loss -> {
          remarks.add(loss.server() + " loses power");
          counters.count(Injector.COUNTER_PREFIX + "power-loss");
        });
    refusal.ifPresent(error -> remarks.add("refused: " + error.message()));
    execution.failedJob.ifPresent(job -> remarks.add(job.state().text() + ": " + job.cause()));
    lines.set(
        lines.size() - 1,
        command.text()
            + execution.arguments
            + (remarks.isEmpty() ? "" : "   # " + String.join("; ", remarks)));
    String outcome = execution.failedJob.map(job -> job.state().text()).orElse("done");
    counters.count(
        Spelling.of(command.kind()) + ": " + (refusal.isPresent() ? "refused" : outcome));
  }

  /**
   * Each guest writes a new number to each device that it has open. Returns the resulting facts.
   */
  private Facts letGuestsWrite(CommandCluster cluster) {
    Facts expected = ClusterObserver.observe(cluster, repository);
    for (CommandServer server : cluster.servers) {
      for (SimulatedDomain guest : server.guests()) {
        String volume = expected.volumeOf(guest.name).orElseThrow();
        SortedMap<String, String> devices = server.disksOf(guest);
        List<String> attached =
            expected.items(volume, FactKind.CONTENT).stream()
                .filter(disk -> expected.disk(volume, disk).attached())
                .toList();
        if (!attached.equals(List.copyOf(devices.keySet()))) {
          throw new BrokenRule("guest", guest.name + " has " + devices + " instead of " + attached);
        }
        devices.forEach((disk, device) -> {
          long stamp = ++stamps;
          try {
            DiskStamps.write(server.host, device, stamp);
            server.bitmaps.written(guest, device, DiskStamps.position(stamp));
          } catch (IOException e) {
            throw new BrokenRule("guest", guest.name + " cannot write to " + disk + ": " + e);
          }
          expected.put(
              volume, FactKind.CONTENT, disk, expected.disk(volume, disk).content().with(stamp));
        });
      }
    }
    requireSame(expected, expected, ClusterObserver.observe(cluster, repository));
    return expected;
  }

  /** After a job that has not finished, each fact may have either value. */
  private static void requireSame(Facts expected, Facts alternative, Facts observed) {
    for (Fact fact : expected.differences(observed)) {
      if (!observed.get(fact).equals(alternative.get(fact))) {
        throw new BrokenRule(
            Spelling.of(fact.kind()),
            "%s is %s instead of %s"
                .formatted(
                    fact,
                    observed.get(fact).orElse("absent"),
                    expected.get(fact).orElse("absent")));
      }
    }
  }

  private void checkChoice(OwnerCommand command, Facts before, Optional<String> chosen) {
    Optional<String> meant = lineage.meantBackup(command.onSpare(), before, command.name());
    if (command.index().isEmpty()
        && List.of(CommandKind.RESTORE, CommandKind.RESTORE_IN_PLACE, CommandKind.TEST_RESTORE)
            .contains(command.kind())
        && !chosen.equals(meant)) {
      throw new BrokenRule(
          "choice",
          "the name means %s, but the command has chosen %s"
              .formatted(
                  meant.map(StoredBackup::shorten).orElse("no single backup"),
                  chosen.map(StoredBackup::shorten).orElse("none")));
    }
  }

  /** A job fails only after a power loss, and a name that no VM has is free. */
  private void checkOutcome(
      OwnerCommand command, Facts before, CommandExecution execution, Optional<ApiError> refusal) {
    if (execution.failedJob.isPresent() && !cluster(command.onSpare()).hasLostPower) {
      throw new BrokenRule("liveness", "the job has failed without a fault");
    }
    boolean creates = command.kind() == CommandKind.CREATE || command.kind() == CommandKind.IMPORT;
    boolean restores = command.kind() == CommandKind.RESTORE && execution.backup.isPresent();
    String name = creates ? command.name() : command.other();
    String usualVolume = name + "-disk";
    // An older file can define the resource of a volume that was deleted.
    boolean volumeExists =
        before.volumes().contains(usualVolume)
            || cluster(command.onSpare()).leader.definitions().primitives().stream()
                .anyMatch(resource -> resource.id().value().equals(usualVolume));
    if (refusal.isPresent()
        && (creates || restores)
        && before.volumeOf(name).isEmpty()
        && (!volumeExists || before.nameOf(usualVolume).isPresent())) {
      throw new BrokenRule("liveness", "no VM has the name " + name + ", but it is not free");
    }
  }

  /** The guests write only through their hypervisor, so no backup may report other changes. */
  private void checkMethod(OwnerCommand command, Facts before, Facts after) {
    if (cluster(command.onSpare()).leader.record().backups().stream()
        .anyMatch(status -> status.untracked().isPresent())) {
      throw new BrokenRule("backup", "a backup has found changes that its bitmap lacks");
    }
    after.items("", FactKind.BACKUP).stream()
        .filter(id -> !before.has("", FactKind.BACKUP, id))
        .forEach(id ->
            counters.count(
                "backup method: " + (repository.baseOf(id).isPresent() ? "differential" : "full")));
  }

  private void checkTokens(boolean spare, Facts facts) {
    CommandLeader leader = cluster(spare).leader;
    Map<String, List<String>> accepted = new TreeMap<>();
    for (ApiToken token :
        leader
            .record()
            .consoleAccess()
            .resolved(leader.definitions(), leader.record().vms())
            .tokens()) {
      accepted.put(token.name(), token.vms().stream().map(ResourceId::value).toList());
    }
    Map<String, List<String>> expected = lineage.tokenVms(spare, facts);
    if (!accepted.equals(expected)) {
      throw new BrokenRule("token", "the tokens control " + accepted + " instead of " + expected);
    }
  }
}

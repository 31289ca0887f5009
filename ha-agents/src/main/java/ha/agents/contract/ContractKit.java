package ha.agents.contract;

import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.Operation;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.CommandOutcome.Exited;
import ha.agents.command.CommandOutcome.Expired;
import ha.agents.command.CommandOutcome.NotStarted;
import ha.agents.command.CommandOutcome.Signalled;
import ha.agents.command.Commands;
import ha.agents.contract.ContractCheck.Violation;
import ha.model.MonoTime;
import ha.model.definition.AgentRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The checks that every agent must pass. They really start and stop the resource. Each check begins
 * and ends with the resource stopped.
 */
public final class ContractKit {
  private static final Duration SHORT = Duration.ofMillis(300);

  /** Extra time for an agent to report its own timeout on a busy host. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  private final TestBench bench;
  private final Path canary;

  private ContractKit(TestBench bench, Path canary) {
    this.bench = bench;
    this.canary = canary;
  }

  /**
   * All checks.
   *
   * @param scratch a private temporary directory
   */
  public static List<ContractCheck> checks(TestBench bench, Path scratch) {
    ContractKit kit = new ContractKit(bench, scratch.resolve("canary"));
    return List.of(
        kit.check("provides metadata", kit::describesItself),
        kit.check("monitor reports a stopped resource as not running", kit::monitorOfStopped),
        kit.check("start and stop can be repeated", kit::startAndStopRepeated),
        kit.check("the resource can be started again after a stop", kit::startsAgain),
        kit.check(
            "the resource can be stopped when its configuration is missing",
            kit::stopsWithoutConfiguration),
        kit.check("an interrupted start can be stopped", kit::cutShort),
        kit.check(
            "a tool that cannot run is not reported as 'stopped'",
            () -> kit.adverse(new NotStarted("no such file or directory"))),
        kit.check(
            "a killed tool is not reported as 'stopped'", () -> kit.adverse(new Signalled(9, ""))),
        kit.check(
            "a failing tool is not reported as 'stopped'",
            () -> kit.adverse(new Exited(253, "something went wrong", Duration.ZERO))),
        kit.check("a hanging tool is stopped at the timeout", kit::programsStalled),
        kit.check("parameter values are never run by a shell", kit::hostileValues));
  }

  private ContractCheck check(String name, ContractCheck.Body body) {
    return new ContractCheck(
        name,
        () -> {
          bench.perform(Operation.STOP);
          try {
            body.run();
          } finally {
            bench.perform(Operation.STOP);
          }
        });
  }

  private void describesItself() throws Violation {
    AgentDescription description = bench.agent().describe();
    if (!(description instanceof AgentMetadata metadata)) {
      throw new Violation("the agent provides no metadata: " + description);
    }
    List<String> wrong = new ArrayList<>(metadata.problems(bench.parameters()));
    for (Operation operation : List.of(Operation.START, Operation.STOP, Operation.MONITOR)) {
      if (!metadata.offers(operation)) {
        wrong.add("the agent does not support " + operation.wireName());
      }
    }
    if (metadata.name().isEmpty() || metadata.summary().isEmpty()) {
      wrong.add("the agent has no name or no summary");
    }
    if (!wrong.isEmpty()) {
      throw new Violation(String.join("; ", wrong));
    }
  }

  private void monitorOfStopped() throws InterruptedException, Violation {
    expectStopped(bench);
  }

  private void startAndStopRepeated() throws InterruptedException, Violation {
    expectOk(bench, Operation.STOP, "stop of a stopped resource");
    expectOk(bench, Operation.START, "start");
    expectOk(bench, Operation.MONITOR, "monitor after start");
    expectOk(bench, Operation.START, "start of a running resource");
    expectOk(bench, Operation.MONITOR, "monitor after the second start");
    expectOk(bench, Operation.STOP, "stop");
    expectStopped(bench);
    expectOk(bench, Operation.STOP, "second stop");
    expectStopped(bench);
  }

  private void startsAgain() throws InterruptedException, Violation {
    expectOk(bench, Operation.START, "start");
    expectOk(bench, Operation.STOP, "stop");
    expectOk(bench, Operation.START, "start after stop");
    expectOk(bench, Operation.MONITOR, "monitor");
  }

  private void stopsWithoutConfiguration() throws InterruptedException, Violation {
    expectOk(bench, Operation.START, "start");
    TestBench bare = bench.with(bench.bare());
    expectOk(bare, Operation.MONITOR, "monitor without configuration");
    expectOk(bare, Operation.STOP, "stop without configuration");
    expectStopped(bench);
  }

  private void cutShort() throws InterruptedException, Violation {
    for (long millis : new long[] {0, 1, 20}) {
      bench.within(Duration.ofMillis(millis)).perform(Operation.START);
      expectOk(bench, Operation.STOP, "stop after a start with a timeout of " + millis + " ms");
      expectStopped(bench);
    }
  }

  /** Returns the same failure for every command, without running it. */
  private record Adverse(CommandOutcome outcome, AtomicInteger asked) implements Commands {
    @Override
    public CommandOutcome run(Command command, MonoTime deadline) {
      asked.incrementAndGet();
      return outcome;
    }
  }

  /** An agent whose tools fail must not report the resource as stopped. */
  private void adverse(CommandOutcome outcome) throws InterruptedException, Violation {
    expectOk(bench, Operation.START, "start");
    TestBench blind = bench.with(new Adverse(outcome, new AtomicInteger()));
    AgentResult seen = blind.perform(Operation.MONITOR);
    if (seen instanceof NotRunning) {
      throw new Violation(
          "the resource is running, but a monitor whose tools failed returned " + seen);
    }
    AgentResult stopped = blind.perform(Operation.STOP);
    if (stopped instanceof Ok && !(bench.perform(Operation.MONITOR) instanceof NotRunning)) {
      throw new Violation("a stop reported success although its tools failed");
    }
  }

  private void programsStalled() throws InterruptedException, Violation {
    for (Operation operation : List.of(Operation.START, Operation.MONITOR, Operation.STOP)) {
      bench.perform(Operation.STOP);
      if (operation != Operation.START) {
        expectOk(bench, Operation.START, "start");
      }
      AtomicInteger asked = new AtomicInteger();
      Adverse hanging = new Adverse(new Expired("", List.of("4711 stalled (D)"), List.of()), asked);
      long began = System.nanoTime();
      AgentResult result = bench.with(hanging).within(SHORT).perform(operation);
      Duration took = Duration.ofNanos(System.nanoTime() - began);
      boolean claimed = result instanceof Ok || result instanceof NotRunning;
      if (asked.get() > 0 && claimed) {
        throw new Violation(
            operation.wireName() + " got no response from its tools, but returned " + result);
      }
      if (took.compareTo(SHORT.plus(GRACE)) > 0) {
        throw new Violation(operation.wireName() + " took " + took + " instead of " + SHORT);
      }
    }
  }

  /**
   * Tries every hostile value in every parameter, without starting the resource. Third-party
   * scripts are slow, so only their configured parameters are tested, all in one call.
   */
  private void hostileValues() throws InterruptedException, Violation {
    List<List<String>> names = new ArrayList<>();
    if (bench.ref().standard().equals(AgentRef.BUILT_IN)) {
      SortedSet<String> all = new TreeSet<>(bench.parameters().keySet());
      if (bench.agent().describe() instanceof AgentMetadata metadata) {
        metadata.parameters().forEach(p -> all.add(p.name()));
      }
      all.forEach(name -> names.add(List.of(name)));
    } else {
      names.add(List.copyOf(bench.parameters().keySet()));
    }
    for (List<String> together : names) {
      for (String value : HostileValues.values(canary)) {
        var parameters = new TreeMap<>(bench.parameters());
        together.forEach(name -> parameters.put(name, value));
        for (Operation operation : List.of(Operation.VALIDATE, Operation.MONITOR)) {
          bench.with(parameters).perform(operation);
          expectNoCanary(String.join(", ", together), value, operation);
        }
      }
    }
  }

  private void expectNoCanary(String name, String value, Operation operation) throws Violation {
    if (Files.exists(canary)) {
      try {
        Files.delete(canary);
      } catch (IOException e) {
        throw new Violation(
            "a shell ran a parameter's value, and the file that it created cannot be removed: "
                + e);
      }
      throw new Violation(
          operation.wireName() + " ran the value of '" + name + "' in a shell: " + value);
    }
  }

  private static void expectOk(TestBench bench, Operation operation, String what)
      throws InterruptedException, Violation {
    AgentResult result = bench.perform(operation);
    if (!(result instanceof Ok)) {
      throw new Violation(what + " should have succeeded, but returned " + result);
    }
  }

  private static void expectStopped(TestBench bench) throws InterruptedException, Violation {
    AgentResult result = bench.perform(Operation.MONITOR);
    if (!(result instanceof NotRunning)) {
      throw new Violation(
          "monitor of a stopped resource should have returned not running, but returned " + result);
    }
  }
}

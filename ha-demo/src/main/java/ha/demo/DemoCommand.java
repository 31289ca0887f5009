package ha.demo;

import ha.cli.Context;
import ha.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code hactl demo}. */
@Command(
    name = "demo",
    description = "Start a real cluster on this machine and watch a failover.",
    mixinStandardHelpOptions = true)
final class DemoCommand implements Callable<Integer> {
  private static final int MIN_NODES = 2;
  private static final int MAX_NODES = 8;

  private final Context context;

  @Spec private @Nullable CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "vms",
      description =
          "Show VMs on two simulated servers instead: a live migration and a power loss. Needs no"
              + " root and no hypervisor.")
  private @Nullable String scenario;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of nodes, 2 to 8 (default ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--fault",
      paramLabel = "kill|freeze",
      defaultValue = "kill",
      description =
          "The fault to inject on the node that runs the service (default ${DEFAULT-VALUE}).")
  private DemoFault fault = DemoFault.KILL;

  @Option(names = "--keep", description = "Leave the cluster running afterwards, until Ctrl-C.")
  private boolean keep;

  @Option(names = "--report", paramLabel = "FILE", description = "Write the timeline as JSON.")
  private @Nullable Path report;

  DemoCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Optional<String> mistake = scenarioMistake();
    if (mistake.isPresent()) {
      context.err().println("hactl demo: " + mistake.get());
      return ExitCode.USAGE;
    }
    if (scenario != null) {
      return VmDemo.run(context, keep) ? ExitCode.OK : ExitCode.FAILED;
    }
    if (nodes < MIN_NODES || nodes > MAX_NODES) {
      context
          .err()
          .println(
              "hactl demo: --nodes "
                  + nodes
                  + " is out of range; choose a number from "
                  + MIN_NODES
                  + " to "
                  + MAX_NODES);
      return ExitCode.USAGE;
    }
    Path home = home();
    Path had = home.resolve("bin/had");
    if (!Files.isExecutable(had)) {
      context
          .err()
          .println(
              "hactl demo: "
                  + had
                  + " is missing; start the demo with bin/hactl from a source checkout or from an"
                  + " unpacked distribution");
      return ExitCode.FAILED;
    }
    Demo demo = new Demo(context, home, nodes, fault);
    return demo.run(keep, report) ? ExitCode.OK : ExitCode.FAILED;
  }

  private Optional<String> scenarioMistake() {
    if (scenario == null) {
      return Optional.empty();
    }
    if (!scenario.equals("vms")) {
      return Optional.of(
          "there is no demo named '" + scenario + "'; run 'hactl demo vms' or 'hactl demo'");
    }
    return Stream.of("--nodes", "--fault", "--report")
        .filter(Objects.requireNonNull(spec).commandLine().getParseResult()::hasMatchedOption)
        .findFirst()
        .map(option ->
            option + " does not apply to 'hactl demo vms'; omit the option, or omit 'vms'");
  }

  /** The installation directory, which is the parent of this jar's lib directory. */
  private static Path home() {
    Path jar =
        Path.of(DemoCommand.class.getProtectionDomain().getCodeSource().getLocation().getPath());
    Path lib = jar.toAbsolutePath().getParent();
    Path home = lib == null ? null : lib.getParent();
    return home == null ? Path.of("/") : home;
  }
}

package ha.cli.command.server;

import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.ControlC;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.job.DrillDetail;
import ha.model.job.DrillDetail.DrillTest;
import ha.model.job.Job;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.message.Fix;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hactl drill}. */
@Command(
    name = "drill",
    description = {
      "Test migration, backups and failover on your servers, with a temporary VM.",
      "Lists the tests and the power-offs, and asks for confirmation. While other VMs or services"
          + " run, it omits the tests that can power off a server. Ctrl-C ends the drill and"
          + " deletes its VM."
    },
    footer = {
      "%nExamples:",
      "  hactl drill --cables",
      "  hactl drill --rehearse",
      "  hactl drill --report >drill.txt"
    })
public final class DrillCommand implements Callable<Integer> {
  private static final Duration POLL = Duration.ofSeconds(1);

  private final Context context;

  @Mixin private final JobOptions options = new JobOptions();
  @Mixin private final StorageOptions storage = new StorageOptions();

  @Option(
      names = "--nodes",
      split = ",",
      paramLabel = "NODE",
      description = "The two servers to test. Required with more than two.")
  private List<NodeName> nodes = new ArrayList<>();

  @Option(
      names = "--cables",
      description = "Also ask you to pull each network cable and the power cords.")
  private boolean cables;

  @Option(names = "--no-power-off", description = "Run only the harmless tests.")
  private boolean harmless;

  @Option(
      names = "--accept-risk",
      description =
          "Power off the servers although other VMs or services run. They crash and restart.")
  private boolean acceptRisk;

  @Option(
      names = "--bridge",
      paramLabel = "NAME",
      description = "Network bridge (default: that of the other VMs, or the only one).")
  private @Nullable String bridge;

  @Option(
      names = "--hypervisor",
      paramLabel = "TYPE",
      description =
          "kvm, xen, or qemu for a slow emulation (default: that of the other VMs, or of this"
              + " server).")
  private @Nullable HypervisorType hypervisor;

  @Option(
      names = "--report",
      description =
          "Start nothing. Follow the latest drill if it is running, and print its report.")
  private boolean report;

  @Option(
      names = "--rehearse",
      description =
          "Run the rehearsal instead, which starts and migrates a test VM, tests DRBD's fence"
              + " handler, and never powers off a server.")
  private boolean rehearse;

  public DrillCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (rehearse) {
      return rehearse();
    }
    Session session = new Session(context);
    if (report) {
      return follow(
          session.ask(Endpoints.JOBS).jobs().reversed().stream()
              .filter(job -> job.plan().kind() == JobKind.DRILL)
              .findFirst()
              .orElseThrow(() ->
                  new CommandFailure(
                      VolumeError.NO_SUCH_JOB, "no drill has run recently", Fix.hactl("drill"))),
          () -> false);
    }
    JobStarter jobs = new JobStarter(context, options);
    JobAnswer dry = jobs.send(request(session, !harmless), true);
    DrillDetail drill = detail(dry.job().orElseThrow());
    NodeName here = session.here();
    if (options.dryRun() || !context.json()) {
      context.show(dry, page -> preview(page, drill, dry.warnings(), here));
    }
    if (options.dryRun()) {
      return ExitCode.OK;
    }
    new Consent(context, options.yes()).ask(List.of(), "Start the drill?");
    // A VM that stops now must not add a power-off that was not shown.
    VolumeRequest confirmed =
        request(session, drill.tests().stream().anyMatch(DrillTest::mayPowerOff));
    if (options.noWait()) {
      return jobs.run(confirmed);
    }
    try (ControlC interrupt = new ControlC()) {
      return follow(jobs.send(confirmed, false).job().orElseThrow(), interrupt::take);
    }
  }

  private int rehearse() {
    if (cables
        || acceptRisk
        || bridge != null
        || hypervisor != null
        || !nodes.isEmpty()
        || !storage
            .target(new StorageOptions.NodePairOptions())
            .equals(VolumeRequest.StorageTarget.DEFAULT)) {
      throw new CommandFailure(
          Refusal.invalid(
                  "a rehearsal uses the settings of your VMs, and powers nothing off",
                  "omit the options of the drill")
              .error());
    }
    RehearsalRun run = new RehearsalRun(context, options);
    return report ? run.report() : run.start();
  }

  private VolumeRequest request(Session session, boolean powerOff) {
    VolumeRequest.StorageTarget place = storage.target(new StorageOptions.NodePairOptions());
    return new VolumeRequest.RunDrill(
        new VolumeRequest.StorageTarget(nodes, place.volumeGroup(), place.disks(), place.link()),
        Optional.ofNullable(hypervisor)
            .or(() ->
                session.definitions().vms().values().stream().map(VmSpec::hypervisor).findFirst()),
        Optional.ofNullable(bridge),
        Optional.of(session.here()),
        powerOff,
        acceptRisk,
        cables);
  }

  private static void preview(Page page, DrillDetail drill, List<String> warnings, NodeName here) {
    page.add(
        "The drill creates a small test VM on the bridge "
            + drill.bridge()
            + ", and runs these tests:");
    drill
        .tests()
        .forEach(test ->
            page.add(
                Line.of("  ").plus(test.mayPowerOff() ? Line.WARNING : Line.of("- ")),
                test.text()));
    page.gap();
    drill.skipped().forEach(reason -> page.add(Line.WARNING, reason));
    if (drill.tests().stream().anyMatch(DrillTest::mayPowerOff)) {
      page.add(
          Line.WARNING,
          "This powers off "
              + Phrases.all(drill.nodes())
              + " without a shutdown. Any marked test can end with a power-off.");
      if (drill.nodes().contains(here)) {
        page.add(
            "The drill continues while %s is off. Follow it on %s with: hactl drill --report"
                .formatted(here, drill.peerOf(here)));
      }
    }
    warnings.forEach(warning -> page.add(Line.WARNING, warning));
  }

  private int follow(Job start, BooleanSupplier interrupted) {
    DrillReport result = DrillReport.of(await(context, start, interrupted));
    context.show(result, result::onto);
    return result.passed() ? ExitCode.OK : ExitCode.FAILED;
  }

  /** Prints the steps of a drill or a rehearsal until it has ended. */
  static Job await(Context context, Job start, BooleanSupplier interrupted) {
    Job job = start;
    String shown = "";
    boolean cancels = false;
    Session session = new Session(context);
    // Without quorum, as after a pulled power cord, the daemon cannot answer for a long time.
    while (job.state().isActive()) {
      cancels |= interrupted.getAsBoolean();
      if (cancels && job.state() == JobState.RUNNING && job.canceledBy().isEmpty()) {
        var _ = session.attempt(Endpoints.CANCEL_JOB, new JobCancel(job.id(), false));
      }
      String text = activity(job);
      if (!text.equals(shown)) {
        shown = text;
        context.err().println(text);
        context.err().flush();
      }
      LockSupport.parkNanos(POLL.toNanos());
      job = session.attempt(Endpoints.JOBS).done().flatMap(all -> all.job(start.id())).orElse(job);
    }
    return job;
  }

  private static String activity(Job job) {
    if (!job.cause().isEmpty()) {
      return "Cleaning up: " + job.cause();
    }
    JobStep step = job.step().orElseThrow();
    if (job.plan().kind() == JobKind.REHEARSAL) {
      return "  " + step.text();
    }
    boolean manual =
        detail(job)
            .next(job.result())
            .filter(test -> test.needsPerson() && test.action() == step.action())
            .isPresent();
    String text = step.action().text(step.subject());
    if (manual) {
      return job.percent().isPresent() ? "Your turn: " + text : "  wait for the guest's records";
    }
    return "  " + text;
  }

  private static DrillDetail detail(Job job) {
    return job.plan().detail(DrillDetail.class).orElseThrow();
  }
}

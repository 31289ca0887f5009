package ha.cli.command.doctor;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Reply;
import ha.api.RequestError;
import ha.api.StatusProblem;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.model.Phrases;
import ha.model.message.Code;
import ha.model.message.CodeCatalog;
import ha.model.message.Fix;
import ha.setup.doctor.DoctorCode;
import ha.setup.doctor.DoctorFacts;
import ha.setup.doctor.DoctorReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hactl doctor}. */
@Command(
    name = "doctor",
    description = {
      "Check all nodes for problems that could break the next failover. Changes nothing.",
      "Repeats the setup checks, and checks versions, clocks, fencing, certificates, backups and"
          + " spare capacity. Predicts the effect of each single failure on the VMs."
          + " Exits with 3 if there are findings or if a check could not be run,"
          + " and with 4 if there is no quorum or the daemon is unreachable."
    },
    footer = {"", "Example: hactl doctor --ignore fence-shares-power"})
public final class DoctorCommand implements Callable<Integer> {
  private final Context context;

  @Option(
      names = "--ignore",
      paramLabel = "CODE",
      split = ",",
      description = "Accept the findings with this code. Can be repeated.")
  private List<String> ignore = new ArrayList<>();

  @Option(
      names = "--max-backup-age",
      paramLabel = "TIME",
      description = "Warn if the latest backup of a node is older (default: 30d).")
  private Duration maxBackupAge = Duration.ofDays(30);

  @Option(
      names = "--nagios",
      description = "Exit like a Nagios plugin: 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN.")
  private boolean nagios;

  public DoctorCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    List<Code> ignored = ignore.stream().map(DoctorCommand::ignorable).toList();
    Session session = new Session(context);
    return switch (session.attempt(Endpoints.STATUS)) {
      case Reply.Failed<ClusterStatus>(ApiError error) ->
          show(
              DoctorReport.withoutStatus(error), context.now(), List.of(), error.kind().exitCode());
      case Reply.Done<ClusterStatus>(ClusterStatus status) -> {
        DoctorCollector collector = new DoctorCollector(context, session);
        DoctorFacts facts = collector.collect(status);
        yield show(
            DoctorReport.of(
                facts, collector.whatIf(facts), collector.sizes(status), maxBackupAge, ignored),
            status.at(),
            status.problems(),
            status.quorum().held() ? ExitCode.CONDITION_FALSE : ExitCode.NO_QUORUM);
      }
    };
  }

  private static Code ignorable(String written) {
    Code code = new Code(written);
    List<String> known = CodeCatalog.all().stream().map(entry -> entry.code().value()).toList();
    if (!known.contains(written)) {
      throw new CommandFailure(
          ApiError.of(
                  RequestError.INVALID_ARGUMENT,
                  "there is no code '" + written + "'",
                  Fix.advice("use the code in square brackets after a finding"))
              .at("--ignore", Phrases.perhaps(written, known, "")));
    }
    if (!DoctorCode.mayBeIgnored(code)) {
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "'" + code + "' cannot be ignored, because that would hide a cluster that does not work",
          Fix.advice("remove the code from --ignore"));
    }
    return code;
  }

  private int show(
      DoctorReport report, Instant now, List<StatusProblem> problems, int exitCodeOfFindings) {
    List<Code> ignored = ignore.stream().map(Code::new).toList();
    context.show(
        report, page -> DoctorView.onto(page, report, now, problems, ignored, context.wide()));
    if (!nagios) {
      return report.findings().isEmpty() ? ExitCode.OK : exitCodeOfFindings;
    }
    return switch (report.state()) {
      case OK -> 0;
      case WARNING -> 1;
      case CRITICAL -> 2;
      case UNKNOWN -> 3;
    };
  }
}

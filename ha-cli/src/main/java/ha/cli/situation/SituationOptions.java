package ha.cli.situation;

import ha.api.ApiError;
import ha.api.ClusterSituation;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.model.message.Fix;
import ha.pacemaker.cib.CibDates;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options that select the simulation input. The default is the live cluster. */
final class SituationOptions {
  private final OptionSpec cibs =
      OptionSpec.builder("--cib")
          .arity("1..*")
          .type(List.class)
          .auxiliaryTypes(Path.class)
          .paramLabel("FILE")
          .description(
              "Read Pacemaker CIB files: the output of cibadmin --query, or pe-input-*.bz2.")
          .build();
  private final OptionSpec file =
      OptionSpec.builder("-f", "--file")
          .type(String.class)
          .paramLabel("FILE")
          .description("Read this config file, or standard input if FILE is -.")
          .build();
  private final OptionSpec snapshot =
      OptionSpec.builder("--snapshot")
          .type(Path.class)
          .paramLabel("FILE")
          .description(
              "Read the cluster state from a file that simulate --save wrote.",
              "If you give -f without --snapshot, the cluster is assumed to be starting, or to be"
                  + " running",
              "normally before the simulated events. The output lists all assumptions.")
          .build();
  private final OptionSpec date =
      OptionSpec.builder("--date")
          .type(String.class)
          .paramLabel("INSTANT")
          .description("Plan as of this time (default: the time in the file, otherwise now).")
          .build();

  void addTo(CommandSpec spec) {
    spec.addOption(cibs).addOption(file).addOption(snapshot).addOption(date);
  }

  /** True if no file or time was given, so the daemon's own decision can be used. */
  boolean isLive() {
    return cibs.getValue() == null
        && file.getValue() == null
        && snapshot.getValue() == null
        && date.getValue() == null;
  }

  /**
   * The CIB files, if any.
   *
   * @throws CommandFailure if another input option is also set
   */
  List<Path> cibs() {
    List<Path> named = cibs.getValue();
    if (named == null) {
      return List.of();
    }
    if (file.getValue() != null) {
      throw wrong("--cib and -f cannot be used together", "");
    }
    if (snapshot.getValue() != null) {
      throw wrong("--cib and --snapshot cannot be used together", "");
    }
    return List.copyOf(named);
  }

  /** A file reader that uses the requested simulation time. */
  SituationFiles files(Context context) {
    return new SituationFiles(moment(), context);
  }

  /**
   * Reads the selected input, or the state of the live cluster.
   *
   * @throws CommandFailure if it cannot be read, or several are named
   */
  SituationFacts one(Context context) {
    List<Path> files = cibs();
    if (files.size() > 1) {
      throw wrong("--cib was given " + files.size() + " files", "one file");
    }
    if (!files.isEmpty()) {
      return files(context).ofCib(files.getFirst());
    }
    String definitions = file.getValue();
    Path state = snapshot.getValue();
    if (definitions != null) {
      return files(context).ofDefinitions(definitions, Optional.ofNullable(state));
    }
    return state != null ? files(context).ofSaved(state) : live(context);
  }

  private SituationFacts live(Context context) {
    ClusterSituation answer = new Session(context).ask(Endpoints.SITUATION).situation();
    return SituationFacts.of(answer.definitions().cluster().name(), answer, moment());
  }

  private Optional<Instant> moment() {
    String text = date.getValue();
    if (text == null) {
      return Optional.empty();
    }
    Optional<Instant> moment = CibDates.moment(text);
    if (moment.isEmpty()) {
      throw wrong("'" + text + "' is not a valid time", "for example 2026-01-31T14:00:00Z");
    }
    return moment;
  }

  static CommandFailure wrong(String message, String expected) {
    return new CommandFailure(
        ApiError.of(RequestError.INVALID_ARGUMENT, message, Fix.advice("see --help"))
            .at("", expected));
  }
}

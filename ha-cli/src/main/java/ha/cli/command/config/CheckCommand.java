package ha.cli.command.config;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.input.DefinitionsFile;
import ha.cli.input.FindingsView;
import ha.cli.input.OfflineCheck;
import ha.cli.input.SuggestedTimes;
import ha.cli.text.Line;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hactl check}. */
@Command(
    name = "check",
    description = {
      "Check a configuration file or a node's had.yaml. Exits with 1 on errors.",
      "Works without a daemon. If the daemon is running, the nodes also check the prerequisites of"
          + " each resource."
    })
public final class CheckCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(paramLabel = "FILE", description = "File to check, or - for standard input.")
  private String name = "-";

  public CheckCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    DefinitionsFile file = DefinitionsFile.readAny(name, context);
    OfflineCheck check = OfflineCheck.of(file);
    List<Finding> findings = new ArrayList<>(check.findings());
    Optional<Definitions> definitions =
        check.definitions().or(() -> YamlReader.definitionsIn(file.label(), file.text()));
    if (definitions.isPresent() && !hasErrors(findings)) {
      ofCluster(file).stream().filter(f -> !findings.contains(f)).forEach(findings::add);
    }
    context.show(
        findings,
        page -> {
          FindingsView.onto(page, findings, file.text());
          boolean errors = hasErrors(findings);
          definitions.ifPresent(
              d -> SuggestedTimes.onto(page, d, Agents.discover(AgentSettings.nowhere())));
          Line mark = errors ? Line.BAD : Line.GOOD;
          String said = findings.isEmpty() ? "no problems found" : FindingsView.counted(findings);
          page.add(mark.plus(file.label() + ": " + said));
        });
    return hasErrors(findings) ? ExitCode.FAILED : ExitCode.OK;
  }

  /** The findings of a dry run on the local cluster; empty if the request fails. */
  private List<Finding> ofCluster(DefinitionsFile file) {
    ApplyRequest request = new ApplyRequest(file.label(), file.text(), true, Optional.empty(), "");
    return new Session(context)
        .attempt(Endpoints.APPLY, request)
        .done()
        .map(ApplyAnswer::findings)
        .orElse(List.of());
  }

  private static boolean hasErrors(List<Finding> findings) {
    return findings.stream().anyMatch(f -> f.severity() == Severity.ERROR);
  }
}

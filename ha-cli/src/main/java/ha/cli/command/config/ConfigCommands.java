package ha.cli.command.config;

import ha.api.ApplyAnswer;
import ha.api.ConfigRevisions;
import ha.api.ConfigRevisions.ConfigRevision;
import ha.api.Endpoints;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.input.DefinitionsFile;
import ha.cli.input.FindingsView;
import ha.cli.text.DiffView;
import ha.cli.text.Line;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.ledger.Revision;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl config}. */
public record ConfigCommands(Context context) {
  public CommandLine group() {
    return CommandGroup.of(
        "config",
        "Show, edit, compare or roll back the configuration.",
        "a subcommand is required: show, edit, diff, history or rollback",
        new Show(),
        new EditCommand(context),
        new Diff(),
        new History(),
        new Rollback());
  }

  /** {@code hactl config show}. */
  @Command(name = "show", description = "Print the configuration exactly as it was applied.")
  private final class Show implements Callable<Integer> {
    @Parameters(
        arity = "0..1",
        paramLabel = "REVISION",
        description = "Revision to show (default: the current one).")
    private @Nullable Long revision;

    @Override
    public Integer call() {
      Revision found = new Session(context).revision(Optional.ofNullable(revision));
      if (context.json()) {
        context.printJson(found);
      } else if (context.surroundings().outputIsTerminal()) {
        context.print(context.page().verbatim(found.yaml()));
      } else {
        // Write exact UTF-8 in any locale, because the output may be edited and applied again.
        context.out().writeBytes(found.yaml().getBytes(StandardCharsets.UTF_8));
      }
      return ExitCode.OK;
    }
  }

  /** {@code hactl config diff}. */
  @Command(
      name = "diff",
      description = "Compare a file with the current configuration. Exits with 3 if they differ.")
  private final class Diff implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "Configuration file, or - for standard input.")
    private String name = "-";

    @Override
    public Integer call() {
      DefinitionsFile file = DefinitionsFile.read(name, context);
      ApplyAnswer answer =
          new ApplyRunner(context, new RequestOptions(), new PreviewOptions(), Optional.empty())
              .preview(file);
      context.show(
          answer,
          page -> {
            FindingsView.onto(page, answer.findings(), file.text());
            DiffView.onto(page, answer.diff());
          });
      if (!answer.valid()) {
        return ExitCode.FAILED;
      }
      return answer.diff().isEmpty() ? ExitCode.OK : ExitCode.CONDITION_FALSE;
    }
  }

  /** {@code hactl config history}. */
  @Command(
      name = "history",
      description = "List the revisions of the configuration, with time, author and reason.")
  private final class History implements Callable<Integer> {
    @Override
    public Integer call() {
      ConfigRevisions history = new Session(context).ask(Endpoints.CONFIG_REVISIONS);
      context.show(
          history,
          page -> {
            if (history.revisions().isEmpty()) {
              page.remark("The cluster has no configuration yet. Run: hactl apply FILE");
            }
            Table table = new Table(Table.KEEP, Table.KEEP, 1, Table.KEEP);
            for (ConfigRevision revision : history.revisions()) {
              boolean current = revision.number() == history.current();
              table.row(
                  current
                      ? Line.of(Tone.GOOD, "● ").plus(Tone.STRONG, "" + revision.number())
                      : Line.of("  " + revision.number()),
                  Line.of(Tone.FAINT, Times.minute(revision.at(), context.zone())),
                  Line.of(revision.author()),
                  Line.of(revision.reason()));
            }
            table.onto(page, 0);
          });
      return ExitCode.OK;
    }
  }

  /** {@code hactl config rollback}. */
  @Command(
      name = "rollback",
      description = {
        "Apply an earlier revision again, as a new revision.",
        "Keeps the current sections 'backup' and 'alerts', and restores no role that was withdrawn."
      })
  private final class Rollback implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(
        paramLabel = "REVISION",
        description = "Revision to restore, as listed by hactl config history.")
    private long revision;

    @Mixin private final PreviewOptions preview = new PreviewOptions();
    @Mixin private final LossOptions losses = new LossOptions();

    @Override
    public Integer call() {
      Revision found = new Session(context).revision(Optional.of(revision));
      DefinitionsFile file = new DefinitionsFile(Revision.label(revision), found.yaml());
      ApplyRunner runner =
          new ApplyRunner(context, options, preview, Optional.empty()).allowing(losses);
      String back = "rollback to revision " + revision;
      String reason = options.reason().isEmpty() ? back : back + ": " + options.reason();
      return runner.run(file, reason);
    }
  }
}

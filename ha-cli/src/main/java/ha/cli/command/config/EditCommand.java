package ha.cli.command.config;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApplyAnswer;
import ha.api.ConfigLoss;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.InterruptNotice;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.input.DefinitionsFile;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code hactl config edit}. */
@Command(
    name = "edit",
    description = {
      "Edit the configuration in your editor, review the changes and apply them.",
      "The editor is $VISUAL, $EDITOR or the system's default. If your changes are not applied,"
          + " they are kept in a file, and the command prints its name."
    })
final class EditCommand implements Callable<Integer> {
  /** Errors that another edit of the file can fix. */
  private static final Set<Kind> FIXABLE = Set.of(Kind.USAGE, Kind.INVALID, Kind.REFUSED);

  private final Context context;
  @Mixin private final RequestOptions options = new RequestOptions();
  @Mixin private final PreviewOptions preview = new PreviewOptions();
  @Mixin private final LossOptions losses = new LossOptions();

  EditCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    // The daemon returns the text as it was applied. Only reports mask secrets.
    Revision current = new Session(context).revision(Optional.empty());
    ApplyRunner runner =
        new ApplyRunner(context, options, preview, Optional.of(current.number())).allowing(losses);
    Draft draft = Draft.of(current.yaml(), context);
    String kept = "saved in " + draft.file();
    InterruptNotice notice = new InterruptNotice(context, "Your changes are " + kept);
    try {
      int exitCode =
          editAndApply(
              draft,
              runner,
              () -> {
                notice.cancel();
                draft.delete();
              });
      if (draft.isModified()) {
        context.err().println("Your changes were not applied. They are " + kept);
        context
            .err()
            .println("To apply them later, run: " + Fix.hactl("apply", draft.file()).text());
      }
      return exitCode;
    } catch (CommandFailure e) {
      ApiError error =
          e.error().losses().isEmpty()
              ? e.error()
              : ConfigLoss.refusal(e.error().losses(), draft.file());
      throw draft.isModified()
          ? new CommandFailure(error.withMessage(error.message() + "; your changes are " + kept))
          : e;
    } finally {
      notice.cancel();
      if (!draft.isModified()) {
        draft.delete();
      }
    }
  }

  private int editAndApply(Draft draft, ApplyRunner runner, Runnable committed) {
    while (true) {
      // Leaving the editor without a change ends the loop, even if the answer is always yes.
      boolean mayRetry = draft.edit() && new Consent(context, false).canAsk();
      DefinitionsFile file;
      ApplyAnswer dry;
      try {
        file = DefinitionsFile.read(draft.file().toString(), context);
        dry = runner.dryRun(file);
      } catch (CommandFailure e) {
        if (mayRetry && FIXABLE.contains(e.error().kind()) && editAgain(page(e.error()))) {
          continue;
        }
        throw e;
      }
      if (dry.valid() || !mayRetry) {
        return runner.run(file, dry, options.reason(), true, committed);
      }
      if (!editAgain(ApplyRunner.show(context.page(), file, dry))) {
        return ExitCode.FAILED;
      }
    }
  }

  private Page page(ApiError error) {
    Page page = context.page().add(Line.BAD, error.message());
    page.detail("where:", Line.of(error.where()));
    page.detail("do:", Line.of(Tone.COMMAND, error.remedy()));
    return page;
  }

  private boolean editAgain(Page errors) {
    context.print(errors);
    return !context.ask("Edit again? [Y/n] ").toLowerCase(Locale.ROOT).startsWith("n");
  }
}

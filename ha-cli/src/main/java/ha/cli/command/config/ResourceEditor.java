package ha.cli.command.config;

import ha.api.ApiError.Kind;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ConfigLoss;
import ha.api.ConfigLoss.LossKind;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.input.DefinitionsFile;
import ha.host.domain.TypedVms;
import ha.model.ResourceId;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.syntax.YamlEdit;
import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/** Changes one resource in the current configuration, and applies the result. */
public record ResourceEditor(Context context, RequestOptions options, PreviewOptions preview) {

  /** A change of the text. */
  @FunctionalInterface
  public interface ResourceChange {
    /** Returns true if the change always needs a confirmation. */
    boolean apply(ResourceEdits edits) throws UnsafeEdit;
  }

  /**
   * Returns the exit code.
   *
   * @param verb for the history, such as "added"
   * @param committed is called as soon as the cluster has recorded the change
   */
  public int run(String verb, ResourceId name, ResourceChange change, Runnable committed) {
    Revision current = new Session(context).revision(Optional.empty());
    ResourceEdits edits = edits(current);
    boolean alwaysAsk = apply(change, edits);
    List<String> volumes = edits.removed().stream().map(LossKind.VOLUME::lossName).toList();
    return submit(
        runner(current).allowing(edits.removed(), volumes).allowing(edits.removedVms(), List.of()),
        edits.text(),
        verb + " resource " + name,
        alwaysAsk,
        committed);
  }

  /** Applies an edited text of the current revision, and returns the exit code. */
  public int applyText(
      Revision current, String text, String summary, boolean alwaysAsk, Runnable committed) {
    return submit(runner(current), text, summary, alwaysAsk, committed);
  }

  private ApplyRunner runner(Revision base) {
    return new ApplyRunner(context, options, preview, Optional.of(base.number()));
  }

  private int submit(
      ApplyRunner runner, String text, String summary, boolean alwaysAsk, Runnable committed) {
    DefinitionsFile file = new DefinitionsFile(ApplyRequest.EDITED, text);
    String reason = summary + (options.reason().isEmpty() ? "" : ": " + options.reason());
    try {
      return runner.run(file, runner.dryRun(file), reason, alwaysAsk, committed);
    } catch (CommandFailure e) {
      if (e.error().kind() != Kind.CONFLICT) {
        throw e;
      }
      // The daemon suggests comparing a file, but the user has none.
      throw new CommandFailure(
          RequestError.CONFIGURATION_CONFLICT,
          e.error().message(),
          Fix.advice("repeat the command"));
    }
  }

  /** Previews an edited text and asks as {@link #applyText} does. {@code job} then applies it. */
  public int review(
      String text, ResourceId vm, Optional<JobAnswer> planned, boolean alwaysAsk, IntSupplier job) {
    DefinitionsFile file = new DefinitionsFile(ApplyRequest.EDITED, text);
    ApplyRunner runner = new ApplyRunner(context, options, preview, Optional.empty());
    ApplyAnswer first = runner.preview(file);
    // The job makes this change, and its command names the VM and the disks that it removes.
    List<ConfigLoss> named = first.losses().orElse(List.of());
    ApplyAnswer dry = named.isEmpty() ? first : runner.allowing(named).preview(file);
    return runner.review(
        file,
        planned.map(answer -> AppliedVms.withJob(dry, vm, answer)).orElse(dry),
        alwaysAsk,
        job);
  }

  /** The text of a revision after the change. */
  public String edited(Revision current, ResourceChange change) {
    ResourceEdits edits = edits(current);
    apply(change, edits);
    return edits.text();
  }

  private ResourceEdits edits(Revision current) {
    return new ResourceEdits(
        YamlEdit.of(current.yaml())
            .orElseThrow(() -> manualEdit("the configuration is not valid YAML")),
        new GeneratedResources(this::typedVms));
  }

  private TypedVms typedVms() {
    ManagedVolumeList state = new Session(context).ask(Endpoints.MANAGED_VOLUMES);
    return new TypedVms(state.vms(), state.volumes());
  }

  private static boolean apply(ResourceChange change, ResourceEdits edits) {
    try {
      return change.apply(edits);
    } catch (UnsafeEdit e) {
      throw manualEdit(
          "cannot change '"
              + e.getMessage()
              + "' without changing other settings; this setting may be a list, or may be shared"
              + " through a YAML anchor");
    }
  }

  public static CommandFailure manualEdit(String message) {
    return new CommandFailure(
        Kind.INVALID, RequestError.MANUAL_EDIT_REQUIRED, message, Fix.hactl("config", "edit"));
  }
}

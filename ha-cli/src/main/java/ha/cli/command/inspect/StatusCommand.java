package ha.cli.command.inspect;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.ProgressPage;
import ha.api.Queries;
import ha.api.Reply;
import ha.api.StatusProblem;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.SimilarNames;
import ha.cli.status.StatusLookup;
import ha.cli.status.StatusView;
import ha.cli.status.VerdictProblems;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code hactl status}. */
public final class StatusCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration BETWEEN = Duration.ofMillis(250);

  private final Context context;
  private final OptionSpec watch =
      OptionSpec.builder("-w", "--watch")
          .type(boolean.class)
          .description("Keep running and refresh the output whenever the status changes.")
          .build();
  private final OptionSpec node =
      OptionSpec.builder("--node")
          .type(NodeName.class)
          .paramLabel("NODE")
          .description("Show only this node and its resources, problems and hardware readings.")
          .build();
  private final OptionSpec problems =
      OptionSpec.builder("--problems")
          .type(boolean.class)
          .description("Show only the problems and the services that are down.")
          .build();

  public StatusCommand(Context context) {
    this.context = context;
  }

  /** The command with its options. */
  public CommandSpec spec() {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("status");
    spec.usageMessage()
        .description(
            "Show the cluster status: services that are down, problems, nodes, VMs and other"
                + " resources.",
            "Exits with 4 if there is no quorum. With --problems, exits with 3 if there are"
                + " problems, if the failover is at risk, or if a VM cannot be restored.");
    return spec.addOption(watch).addOption(node).addOption(problems);
  }

  private static boolean given(OptionSpec flag) {
    return Boolean.TRUE.equals(flag.getValue());
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    return given(watch) ? watch(session) : show(session.status());
  }

  private ClusterStatus filtered(ClusterStatus status) {
    NodeName only = node.getValue();
    if (only == null) {
      return status;
    }
    if (status.node(only).isEmpty()) {
      throw SimilarNames.notFound("node", only.value(), SimilarNames.nodes(status));
    }
    return StatusLookup.about(status, only);
  }

  private int show(ClusterStatus status) {
    ClusterStatus part = filtered(status);
    List<StatusProblem> found = new ArrayList<>(part.problems());
    found.addAll(VerdictProblems.of(part));
    if (context.json()) {
      context.printJson(given(problems) ? found : part);
    } else {
      context.print(page(status));
    }
    if (!status.quorum().held()) {
      return ExitCode.NO_QUORUM;
    }
    return given(problems) && !found.isEmpty() ? ExitCode.CONDITION_FALSE : ExitCode.OK;
  }

  private Page page(ClusterStatus status) {
    Page page = context.page();
    StatusView view =
        new StatusView(status, Optional.ofNullable(node.getValue()), context::zone, context.wide());
    if (given(problems)) {
      view.problemsOnto(page);
    } else {
      view.onto(page);
    }
    return page;
  }

  /** Refreshes the status until the thread is interrupted or the output is closed. */
  private int watch(Session session) {
    Optional<String> cursor = Optional.empty();
    String shown = "";
    while (!Thread.currentThread().isInterrupted() && !context.out().checkError()) {
      String now = picture(session);
      String news = now.replaceFirst("\"at\":\"[^\"]*\",", "");
      if (!news.equals(shown) && !Thread.currentThread().isInterrupted()) {
        redraw(now);
        shown = news;
      }
      Queries.OfProgress query = new Queries.OfProgress(cursor, Optional.of(TIMEOUT));
      cursor =
          switch (session.attempt(Endpoints.PROGRESS, query, TIMEOUT)) {
            case Reply.Done<ProgressPage>(ProgressPage page) -> Optional.of(page.cursor());
            case Reply.Failed<ProgressPage> failed -> {
              LockSupport.parkNanos(TIMEOUT.toNanos());
              yield Optional.empty();
            }
          };
      LockSupport.parkNanos(BETWEEN.toNanos());
    }
    return ExitCode.OK;
  }

  private String picture(Session session) {
    return switch (session.attempt(Endpoints.STATUS)) {
      case Reply.Done<ClusterStatus>(ClusterStatus status) ->
          context.json() ? Json.text(filtered(status)) + "\n" : page(status).text();
      case Reply.Failed<ClusterStatus>(ApiError error) ->
          context.json()
              ? Json.text(error) + "\n"
              : context.page().add(Line.of(Tone.BAD, error.message())).add(error.remedy()).text();
    };
  }

  /** Truncates the output to the screen, so that the problems at the top stay visible. */
  private static String fitting(String picture, int height) {
    List<String> lines = picture.lines().toList();
    if (height < 3 || lines.size() < height) {
      return picture;
    }
    int kept = height - 2; // Leaves room for the notice and the cursor.
    return String.join("\n", lines.subList(0, kept))
        + "\n… "
        + (lines.size() - kept)
        + " more lines: hactl status\n";
  }

  private void redraw(String whole) {
    String picture = whole;
    if (context.json() || !context.surroundings().outputIsTerminal()) {
      context.out().print(picture + (context.json() ? "" : "\n"));
    } else {
      picture = fitting(picture, context.surroundings().height().getAsInt());
      // Overwrite from the top, and clear the remainders. This avoids flicker (ECMA-48).
      context.out().print("\u001B[H" + picture.replace("\n", "\u001B[K\n") + "\u001B[J");
    }
    context.out().flush();
  }
}

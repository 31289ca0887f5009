package ha.daemon.api;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.NodeNeeds;
import ha.api.PlanSummary;
import ha.daemon.call.Considered;
import ha.daemon.controller.Decider;
import ha.daemon.controller.Redefined;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.Shell;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import ha.model.yaml.Finding;
import ha.model.yaml.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** New definitions: checked, compared with those in force, planned, and turned into an entry. */
public final class ApplyHandler {
  private final BiFunction<String, String, ReadResult> reader;
  private final Consumer<String> prepare;

  /**
   * @param reader reads a file's text under a label
   */
  public ApplyHandler(BiFunction<String, String, ReadResult> reader) {
    this(reader, yaml -> {});
  }

  /**
   * @param prepare told of each text that is about to be in the ledger
   */
  public ApplyHandler(BiFunction<String, String, ReadResult> reader, Consumer<String> prepare) {
    this.reader = reader;
    this.prepare = prepare;
  }

  Considered take(ApplyRequest request, String author, ApiView s, Decider decider) {
    long base = s.record().revision().map(Revision::number).orElse(0L);
    if (request.base().isPresent() && request.base().get() != base) {
      return Considered.refused(
          ApiError.Kind.CONFLICT,
          "revision "
              + base
              + " is in force, not "
              + request.base().get()
              + ": somebody changed the definitions meanwhile",
          "hactl config diff " + Shell.word(request.file()) + ", then apply again");
    }
    ReadResult read = reader.apply(request.file(), request.yaml());
    Optional<ApiError> harm = read.definitions().flatMap(next -> harm(s, next));
    if (harm.isPresent()) {
      return new Considered.Refused(harm.get());
    }
    List<Finding> findings = new ArrayList<>(read.findings());
    s.definitions()
        .ifPresent(now ->
            read.definitions()
                .ifPresent(next -> findings.addAll(LinkChanges.needingRestart(now, next))));
    List<Finding> undone = Undone.by(request.yaml(), s.record().revisions());
    findings.addAll(undone);
    String before = s.record().revision().map(Revision::yaml).orElse("");
    String diff = diff(before, request.yaml(), "revision " + base, request.file());
    PlanSummary plan =
        read.definitions()
            .map(d -> planned(d, s, decider))
            .orElse(PlanSummary.EMPTY)
            .with(undone.stream().map(Finding::message).toList());
    ApplyAnswer answer =
        new ApplyAnswer(base, findings, diff, plan, Optional.empty(), Optional.empty());
    if (request.dryRun() && answer.valid()) {
      return asking(answer, read.definitions().orElseThrow(), s, decider);
    }
    if (!answer.valid() || diff.isEmpty()) {
      return Considered.answered(answer);
    }
    prepare.accept(request.yaml());
    List<LedgerEntry> entries = new ArrayList<>();
    // Before the definitions: nobody is ever defined and not known to hold nothing.
    read.definitions().ifPresent(next -> entries.addAll(Newcomers.entries(s, next)));
    entries.add(
        new LedgerEntry.DefinitionsApplied(s.at(), request.yaml(), author, request.reason()));
    return new Considered.ToRecord(
        entries, true, (cursor, record) -> recorded(answer, request.yaml(), cursor, record));
  }

  /** Entries of others may have come between: the number is what the record says. */
  private static ApplyAnswer recorded(
      ApplyAnswer shown, String yaml, String cursor, ClusterRecord record) {
    long revision =
        record.revisions().reversed().stream()
            .filter(r -> r.yaml().equals(yaml))
            .findFirst()
            .map(Revision::number)
            .orElse(shown.base() + 1);
    return new ApplyAnswer(
        shown.base(),
        shown.findings(),
        shown.diff(),
        shown.plan(),
        Optional.of(revision),
        Optional.of(cursor));
  }

  /** What nodes lack is a risk while it is new, and else only said again. */
  private static Considered asking(
      ApplyAnswer answer, Definitions next, ApiView s, Decider decider) {
    SortedMap<NodeName, NodeNeeds> needs = NodeSurvey.of(next, s, decider);
    SortedMap<NodeName, NodeNeeds> already =
        s.definitions().map(now -> NodeSurvey.of(now, s, decider)).orElseGet(TreeMap::new);
    return Considered.Asking.of(
        needs,
        answers -> {
          Shortages shortages = new Shortages(next, needs, answers);
          return answer.with(shortages.findings(), shortages.risks(already));
        });
  }

  private static ApiError unknownToOlder(String what) {
    return ApiError.of(
        ApiError.Kind.REFUSED,
        what + " is unknown to a node with an older version of had",
        "hactl status says which; install the newer one there first");
  }

  /** What must not come into force although nothing is wrong with it by itself. */
  private static Optional<ApiError> harm(ApiView s, Definitions next) {
    if (!next.access().isEmpty() && s.format() < Build.ACCESS) {
      return Optional.of(unknownToOlder("'access'"));
    }
    if (next.cluster().range().written() && s.format() < Build.SILENCES) {
      return Optional.of(unknownToOlder("a bound of the detection"));
    }
    if (!next.alerts().isEmpty() && s.format() < Build.ALERTS) {
      return Optional.of(unknownToOlder("'alerts'"));
    }
    return s.definitions()
        .flatMap(now ->
            LinkChanges.renamed(now, next)
                .or(() -> new ReplicaNotes(s, now).forgottenBy(next))
                .or(() -> NodesTakenOut.stillHolding(s, now, next))
                .or(() -> NextQuorum.lost(s, now, next)));
  }

  private static PlanSummary planned(Definitions definitions, ApiView s, Decider decider) {
    List<LedgerEntry> follows = new ArrayList<>(Newcomers.entries(s, definitions));
    s.definitions()
        .ifPresent(now -> follows.addAll(Redefined.forgets(now, definitions, s.record(), s.at())));
    return PlanSummaries.after(follows, definitions, s, decider);
  }

  private static String diff(String before, String after, String beforeName, String afterName) {
    List<String> old = before.lines().toList();
    List<String> lines =
        UnifiedDiffUtils.generateUnifiedDiff(
            beforeName, afterName, old, DiffUtils.diff(old, after.lines().toList()), 3);
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }
}

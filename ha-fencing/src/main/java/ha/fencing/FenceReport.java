package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.key.Spelling;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keeps a bounded history of a fence's attempts and builds its {@link FenceOutcome}. */
final class FenceReport {
  /** The placeholder for device names in a summary. */
  private static final String BY = "{by}";

  private static final int LONGEST = 200;

  private final FenceRequest request;
  private final MergedRequests requests;
  private final PowerOffCommands commands;
  private final MonoTime began;
  private final List<FenceAttempt> attempts = new ArrayList<>();
  private List<FenceDevice> by = List.of();
  private Optional<String> limit = Optional.empty();

  FenceReport(
      FenceRequest request, MergedRequests requests, PowerOffCommands commands, MonoTime began) {
    this.request = request;
    this.requests = requests;
    this.commands = commands;
    this.began = began;
  }

  void add(FenceAttempt attempt) {
    attempts.add(attempt);
    if (attempts.size() > LONGEST) {
      attempts.removeFirst();
    }
  }

  /** Stores the result of the rate limit check. Returns true if a power-off is not allowed. */
  boolean limited(Optional<String> objection) {
    limit = objection;
    return limit.isPresent();
  }

  /** The outcome to report if the fence ends now without confirmation. */
  Ending unconfirmedEnding() {
    return requests.stop().orElse(limit.isPresent() ? Ending.LIMITED : Ending.FAILED);
  }

  /** Whether this fence may have cut the power, as opposed to finding the node off. */
  private boolean poweredOff() {
    return commands.areTakenOver()
        || attempts.stream()
            .anyMatch(a -> a.step() == Step.OFF && a.result().cause().mayHaveActed());
  }

  /** Released daemons count power-offs by these words, so they must not change. */
  private String offText() {
    return (poweredOff() ? FenceFact.SWITCHED : FenceFact.OFF_BEFORE + ", read") + " by " + BY;
  }

  /** The latest failure of each device. */
  String failures() {
    Map<String, String> latest = new LinkedHashMap<>();
    for (FenceAttempt attempt : attempts) {
      if (attempt.step() != Step.WATCH) {
        FenceResult result = attempt.result();
        String why = result.detail().isEmpty() ? Spelling.of(result.cause()) : result.detail();
        latest.put(attempt.device().value(), attempt.device() + ": " + why);
      }
    }
    return latest.isEmpty() ? "timed out before any attempt" : String.join("; ", latest.values());
  }

  /** The reason for {@link #unconfirmedEnding}. */
  String whyUnconfirmed() {
    return switch (unconfirmedEnding()) {
      case BROKEN_OFF, SUPERSEDED -> requests.whyStopped();
      case CANCELLED ->
          commands.isEmpty()
              ? "canceled before any power command was sent"
              : "canceled after the power command was sent";
      case LIMITED -> limit.orElseThrow();
      case CONFIRMED, FAILED, STALE -> failures();
    };
  }

  /** These devices have confirmed the node off. */
  void confirmedBy(List<FenceDevice> devices) {
    by = devices;
  }

  /** The node is off; {@code more} is added to the text. */
  FenceOutcome off(Incarnation incarnation, OnPhase on, String more, MonoTime now) {
    return outcome(incarnation, Ending.CONFIRMED, on, offText() + more, now);
  }

  /** For one of several merged requests, which was withdrawn in time. */
  FenceOutcome withdrawn(Incarnation incarnation, MonoTime now) {
    String text = "was not fenced: the request was canceled";
    return outcome(incarnation, Ending.CANCELLED, OnPhase.NOT_ASKED, text, now);
  }

  FenceOutcome unconfirmed(Incarnation incarnation, String why, MonoTime now) {
    String what = request.mode() == FenceMode.ON ? "was not powered on: " : "was not fenced: ";
    return outcome(incarnation, unconfirmedEnding(), OnPhase.NOT_ASKED, what + why, now);
  }

  FenceOutcome afterPowerOn(Incarnation incarnation, PowerOnPhase phase, boolean on, MonoTime now) {
    if (!by.isEmpty()) {
      String failure =
          requests.areOverruled()
              ? "; it stays off: " + requests.whyStopped()
              : "; the power-on failed: " + failures();
      return off(
          incarnation,
          on ? OnPhase.DONE : OnPhase.FAILED,
          on ? "; powered on again" : failure,
          now);
    }
    if (request.mode() != FenceMode.ON) {
      return unconfirmed(incarnation, whyUnconfirmed() + "; " + failures(), now);
    }
    if (!on) {
      return unconfirmed(incarnation, whyUnconfirmed(), now);
    }
    by = phase.isEmpty() ? by : phase.devices();
    String text =
        phase.isEmpty() ? "was isolated, not powered off" : "is powered on, confirmed by " + BY;
    return outcome(incarnation, Ending.CONFIRMED, OnPhase.DONE, text, now);
  }

  private FenceOutcome outcome(
      Incarnation incarnation, Ending ending, OnPhase on, String text, MonoTime now) {
    Duration took = now.since(began);
    String names = by.stream().map(d -> d.id().value()).collect(Collectors.joining(" and "));
    String summary =
        "%s %s after %d ms".formatted(request.node(), text.replace(BY, names), took.toMillis());
    return new FenceOutcome(
        request.node(),
        incarnation,
        requests.mode(),
        ending,
        by.stream().map(FenceDevice::id).toList(),
        on,
        attempts,
        took,
        summary,
        Optional.of(poweredOff())
            .filter(_ -> ending == Ending.CONFIRMED && request.mode() != FenceMode.ON));
  }
}

package ha.cli.command.fence;

import ha.api.FenceChecks;
import ha.api.FenceChecks.Check;
import ha.api.FenceIdentity;
import ha.api.FenceIdentity.Proof;
import ha.api.NodeStatus.CheckState;
import ha.api.StatusProblem;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The output of {@code hactl fence test}.
 *
 * @param powerCycle whether the command has the option {@code --power-cycle}
 */
record FenceChecksView(FenceChecks checks, boolean powerCycle) {

  /** Prints the result of a test without a power cycle. */
  void onto(Page page) {
    headline(page);
    Table table = Table.of(4);
    for (Check check : checks.checks()) {
      table.row(
          Line.of(Tone.FAINT, "level " + check.level()),
          Line.of(Tone.STRONG, check.device().value()).plus(Tone.FAINT, " (" + check.agent() + ")"),
          Line.of("from " + check.by()),
          mark(check).plus(check.detail()));
    }
    table.onto(page, 2);
    devices().forEach(device -> identity(page, device));
    checks.warnings().forEach(warning -> warning(page, warning));
  }

  /** Prints the evidence that a real fence has produced since the checks {@code before}. */
  void resultOnto(Page page, FenceChecks before) {
    List<Check> measured = measuredSince(before);
    measured.forEach(device -> identity(page, device));
    if (measured.isEmpty() && devices().stream().anyMatch(d -> d.proof() != Proof.NOT_NEEDED)) {
      page.add(
          Line.WARNING,
          "The device's identity and latency were not recorded. They are recorded only if the node"
              + " is online before the test and all nodes run the current version.");
    }
    checks.warnings().forEach(warning -> warning(page, warning));
  }

  /** One check for each device that has a newer measurement than in {@code before}. */
  List<Check> measuredSince(FenceChecks before) {
    return devices().stream()
        .filter(device -> measured(device).isPresent())
        .filter(device ->
            before.checks().stream()
                .filter(old -> old.device().equals(device.device()))
                .noneMatch(old -> measured(old).equals(measured(device))))
        .toList();
  }

  private static Optional<Instant> measured(Check check) {
    return check.identity().flatMap(FenceIdentity::measured);
  }

  private Collection<Check> devices() {
    Map<DeviceId, Check> first = new LinkedHashMap<>();
    checks.checks().forEach(check -> first.putIfAbsent(check.device(), check));
    return first.values();
  }

  private void headline(Page page) {
    NodeName node = checks.node();
    List<NodeName> unable = checks.unableToFence();
    if (checks.checks().isEmpty()) {
      page.add(
          Line.BAD, node + " has no fence device, or no other member is online to fence that node");
    } else if (unable.isEmpty()) {
      boolean all = checks.checks().stream().allMatch(c -> c.state() == CheckState.OK);
      boolean proven = checks.checks().stream().noneMatch(c -> c.proof() == Proof.UNPROVEN);
      boolean resets = checks.untestedLevels().stream().anyMatch(checks::usesWatchdog);
      page.add(
          (all && proven ? Line.GOOD : Line.WARNING)
              .plus(node + " can be fenced by every other member")
              .plus(proven ? "" : " if the devices " + (resets ? "work" : "belong to " + node))
              .plus(all ? "" : ", but some device checks did not succeed"));
    } else {
      page.add(Line.BAD, node + " cannot be fenced by " + Phrases.list(unable));
    }
  }

  private static Line mark(Check check) {
    return switch (check.state()) {
      case OK -> check.proof() == Proof.UNPROVEN ? Line.WARNING : Line.GOOD;
      case FAILED, UNCHECKED -> Line.BAD;
    };
  }

  private void identity(Page page, Check device) {
    boolean resets = checks.usesWatchdog(device.level());
    if (checks.hasFailedWatchdog(device.level())) {
      return; // The device's check has the reason.
    }
    String belongs =
        resets
            ? "the watchdog resets " + checks.node()
            : device.device() + " belongs to " + checks.node();
    String test =
        powerCycle
            ? ""
            : "; the device was never tested with a power cycle; to test it, run: hactl fence test "
                + checks.node()
                + " --power-cycle";
    Optional<Duration> latency = device.identity().flatMap(FenceIdentity::latency);
    String took = latency.map(d -> "; power-off latency " + Times.precise(d)).orElse("");
    switch (device.proof()) {
      case UNPROVEN -> page.add(Line.WARNING, "cannot tell whether " + belongs + took + test);
      case GUID ->
          page.add(
              Line.GOOD,
              belongs + " according to the system GUID that the device reports" + took + test);
      case REAL_FENCE ->
          page.add(Line.GOOD, belongs + ", as proved by a real fencing operation" + took);
      case NOT_NEEDED -> {}
    }
  }

  private static void warning(Page page, StatusProblem warning) {
    page.add(Line.WARNING, warning.text() + "; " + warning.remedy());
  }
}

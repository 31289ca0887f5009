package ha.setup.preflight;

import ha.setup.preflight.HostFacts.WatchdogFound;
import java.util.List;
import java.util.Optional;

/** The finding for a server without a BMC or an outlet, whose only watchdog is softdog. */
public final class SoftdogFence {
  private SoftdogFence() {}

  public static Optional<PreflightIssue> check(String server, List<WatchdogFound> watchdogs) {
    return Watchdogs.usesHardware(watchdogs) ? Optional.empty() : Optional.of(finding(server));
  }

  public static PreflightIssue finding(String server) {
    return PreflightIssue.warns(
        SetupCode.SOFTDOG_ONLY_FENCE,
        server
            + " has no usable hardware watchdog, so only softdog fences it; if its kernel"
            + " hangs and later continues, its VMs can run twice and lose data",
        "enable the watchdog in the firmware and load its driver, such as iTCO_wdt or"
            + " sp5100_tco; or use a switched outlet");
  }

  /** For a server whose daemon has not reported its watchdog. */
  public static PreflightIssue unknown(String server) {
    return PreflightIssue.warns(
        SetupCode.SOFTDOG_ONLY_FENCE,
        server + " did not answer, so it is unknown whether it has a hardware watchdog",
        "repeat the command when 'hactl doctor' can check " + server);
  }

  public static PreflightIssue refusal(PreflightIssue finding) {
    return PreflightIssue.refuses(
        SetupCode.SOFTDOG_ONLY_FENCE,
        finding.cause(),
        finding.remedy() + "; for a trial, repeat hactl init with --allow-softdog");
  }
}

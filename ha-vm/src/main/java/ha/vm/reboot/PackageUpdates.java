package ha.vm.reboot;

import ha.model.Durations;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Installs the distribution's updates in their own systemd unit, so that neither a canceled job nor
 * a restart of the daemon interrupts the package manager.
 */
record PackageUpdates(StorageTools tools) {
  private static final String UNIT = "ha-updates.service";
  private static final String LOG = "run: journalctl -u ha-updates";
  private static final Duration LIMIT = Duration.ofHours(4);
  private static final Duration POLL = Duration.ofSeconds(3);

  /** Installs new kernels, removes no package, and keeps edited configuration files. */
  private static final String APT =
      "export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l; apt-get --error-on=any update &&"
          + " apt-get -y --with-new-pkgs -o DPkg::Lock::Timeout=600 -o"
          + " Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold upgrade";

  void install() throws IOException, InterruptedException {
    String script = script();
    if (awaitEnd().equals("failed")) {
      tools.run("systemctl", "reset-failed", UNIT);
    }
    // The unit remains after a success, which a stop by hand would otherwise resemble.
    tools.succeeds("systemctl", "stop", UNIT);
    tools.run(
        "systemd-run", "--quiet", "--remain-after-exit", "--unit=" + UNIT, "sh", "-c", script);
    if (!awaitEnd().equals("exited")) {
      throw new IOException("the updates have failed, so the server was not rebooted; " + LOG);
    }
  }

  /** Returns the unit's last state. */
  String awaitEnd() throws IOException, InterruptedException {
    for (long i = 0; i < LIMIT.dividedBy(POLL); i++) {
      String state =
          tools.query("systemctl", "show", "--property=SubState", "--value", UNIT).strip();
      if (List.of("dead", "exited", "failed").contains(state)) {
        return state;
      }
      Thread.sleep(POLL);
    }
    throw new IOException(
        "the updates are still running after " + Durations.text(LIMIT) + "; " + LOG);
  }

  private String script() throws IOException, InterruptedException {
    if (tools.host().hasProgram("apt-get")) {
      return APT;
    } else if (tools.host().hasProgram("dnf")) {
      return "dnf -y --refresh upgrade";
    }
    throw new IOException("the server has neither apt-get nor dnf; use hactl patch --manual");
  }
}

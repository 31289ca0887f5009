package ha.daemon.runtime.host;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The unit that systemd runs this daemon as. */
public final class DaemonUnit {
  private static final String NAME = "had.service";

  private DaemonUnit() {}

  /**
   * Queues a restart in systemd without waiting, so that the request completes before this daemon
   * is stopped. With {@code KillMode=process}, only the daemon exits.
   *
   * @throws IOException if this daemon is not run by systemd, or systemd refuses
   */
  public static void restart() throws IOException {
    requireMainProcess();
    systemctl("restart", "--no-block", NAME);
  }

  /**
   * Has systemd power off the server. Unlike {@code systemctl poweroff}, this ignores inhibitor
   * locks. A daemon outside the unit, such as that of a demo, must never do this.
   */
  static void powerOffHost() throws IOException {
    requireMainProcess();
    systemctl("start", "--no-block", "--job-mode=replace-irreversibly", "poweroff.target");
  }

  /** Empty if systemd does not run this daemon, or does not limit its stop. */
  public static Optional<StopDeadline> stopDeadline() {
    try {
      requireMainProcess();
      return StopDeadline.of(
          systemctl("show", "--property=TimeoutStopUSec", "--value", NAME),
          systemctl("show", "--property=SystemState", "--value").equals("stopping"));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static void requireMainProcess() throws IOException {
    String main = systemctl("show", "--property=MainPID", "--value", NAME);
    if (!main.equals(Long.toString(ProcessHandle.current().pid()))) {
      throw new IOException("this daemon is not running as the systemd unit " + NAME);
    }
  }

  private static String systemctl(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("systemctl"));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectInput(new File("/dev/null"))
            .start();
    String output =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(
            "systemctl " + arguments[0] + " " + command.getLast() + " failed: " + output);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    return output;
  }
}

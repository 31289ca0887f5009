package ha.setup.preflight;

import ha.model.system.OptionalFiles;
import ha.setup.preflight.HostFacts.WatchdogFound;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the host's watchdog devices and the programs that use them. */
final class Watchdogs {
  static final String CONFIGURE = "set 'watchdog' in had.yaml and restart the daemon";

  /** The identity of softdog, which needs no hardware but fails if the kernel hangs. */
  private static final String SOFTWARE = "Software Watchdog";

  /** Our daemon is a Java program. */
  private static final List<String> OURS = List.of("had", "java");

  private Watchdogs() {}

  /** Lists free watchdogs first, and hardware before software. */
  static List<WatchdogFound> of(FactSource source) {
    List<Path> watchdogs = source.in("/sys/class/watchdog");
    Map<String, String> users = watchdogs.isEmpty() ? Map.of() : users(source);
    List<WatchdogFound> found = new ArrayList<>();
    for (Path watchdog : watchdogs) {
      String device = "/dev/" + watchdog.getFileName();
      boolean runs = source.text(watchdog.resolve("state")).filter("active"::equals).isPresent();
      Optional<String> user =
          Optional.ofNullable(users.get(device))
              .or(() ->
                  device.equals("/dev/watchdog0")
                      ? Optional.ofNullable(users.get("/dev/watchdog"))
                      : Optional.empty())
              .or(() -> runs ? Optional.of("another program") : Optional.empty());
      found.add(new WatchdogFound(device, identity(source, watchdog), user));
    }
    found.sort(
        Comparator.<WatchdogFound, Boolean>comparing(w -> w.user().isPresent())
            .thenComparing(w -> w.identity().equals(SOFTWARE)));
    return found;
  }

  /** A kernel without CONFIG_WATCHDOG_SYSFS shows no identity, but softdog has no device. */
  private static String identity(FactSource source, Path watchdog) {
    return source
        .text(watchdog.resolve("identity"))
        .orElse(Files.exists(watchdog.resolve("device")) ? "" : SOFTWARE);
  }

  /** Whether the daemon has armed a hardware watchdog, or else could do so. */
  static boolean usesHardware(List<WatchdogFound> watchdogs) {
    List<WatchdogFound> armed =
        watchdogs.stream()
            .filter(found -> found.user().filter(OURS::contains).isPresent())
            .toList();
    return (armed.isEmpty()
            ? watchdogs.stream().filter(found -> found.user().isEmpty())
            : armed.stream())
        .anyMatch(found -> !found.identity().equals(SOFTWARE));
  }

  /** The program that has each watchdog open. Only root can see other users' processes. */
  private static Map<String, String> users(FactSource source) {
    Map<String, String> users = new HashMap<>();
    for (Path process : source.in("/proc")) {
      if (process.getFileName().toString().matches("[0-9]+")) {
        for (Path file : source.in(process.resolve("fd"))) {
          OptionalFiles.target(file)
              .map(Path::toString)
              .filter(t -> t.startsWith("/dev/watchdog"))
              .ifPresent(t -> users.put(t, source.text(process.resolve("comm")).orElse("?")));
        }
      }
    }
    return users;
  }

  static List<PreflightIssue> concerns(FactSource source, List<WatchdogFound> watchdogs) {
    if (watchdogs.isEmpty()) {
      return List.of(
          PreflightIssue.warns(
              SetupCode.WATCHDOG_UNAVAILABLE,
              "there is no watchdog to reset this server if its daemon hangs; a watchdog is"
                  + " recommended but optional",
              "modprobe softdog && " + atEachBoot(source) + "; then " + CONFIGURE));
    }
    WatchdogFound best = watchdogs.getFirst();
    return best.user().filter(user -> !OURS.contains(user)).stream()
        .map(user ->
            PreflightIssue.warns(
                SetupCode.WATCHDOG_UNAVAILABLE,
                best.device() + " is in use by " + user + ", so the cluster cannot use it",
                release(user) + "; then " + CONFIGURE))
        .toList();
  }

  /** Ubuntu's kernels blacklist modules, so systemd does not load them automatically. */
  private static String atEachBoot(FactSource source) {
    boolean denied =
        Stream.of("/lib/modprobe.d", "/etc/modprobe.d")
            .flatMap(directory -> source.in(source.at(directory)).stream())
            .flatMap(file -> source.text(file).stream())
            .flatMap(String::lines)
            .anyMatch(line -> line.strip().equals("blacklist softdog"));
    return denied
        ? "mkdir -p /etc/systemd/system/had.service.d && printf"
            + " '[Service]\\nExecStartPre=+modprobe softdog\\n'"
            + " > /etc/systemd/system/had.service.d/softdog.conf && systemctl daemon-reload"
        : "echo softdog > /etc/modules-load.d/softdog.conf";
  }

  private static String release(String user) {
    return switch (user) {
      case "systemd" ->
          "set RuntimeWatchdogSec=0 in /etc/systemd/system.conf, then run: systemctl daemon-reexec";
      case "watchdog", "wd_keepalive" -> "systemctl disable --now watchdog wd_keepalive";
      case "watchdog-mux" ->
          "let Proxmox keep using the watchdog, or run: systemctl disable --now watchdog-mux";
      case "sbd" -> "systemctl disable --now sbd";
      default ->
          "run 'fuser -v /dev/watchdog*' to find the program, or continue without a watchdog";
    };
  }
}

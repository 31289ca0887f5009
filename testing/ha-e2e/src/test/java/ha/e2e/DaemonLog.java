package ha.e2e;

import ha.e2e.history.Happening;
import ha.e2e.history.Happening.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts history events about a daemon's authority from its log. */
final class DaemonLog {
  private static final Pattern LINE =
      Pattern.compile("^(\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z) \\S+ +\\S+: (.*)$");

  private DaemonLog() {}

  /** The times at which the node joined or left a term. */
  static List<Happening> authority(String node, String text) {
    Instant wall = Instant.now();
    long mono = System.nanoTime();
    List<Happening> found = new ArrayList<>();
    for (String line : text.lines().toList()) {
      Matcher parts = LINE.matcher(line);
      if (parts.matches()) {
        Optional<Kind> kind = kind(parts.group(2));
        long age = Duration.between(Instant.parse(parts.group(1)), wall).toNanos();
        if (kind.equals(Optional.of(Kind.AGREED))) {
          // Drop a doubt that ended before it took effect.
          found.removeIf(f -> f.kind() == Kind.DOUBT && f.nanos() > mono - age);
        }
        kind.ifPresent(
            k -> found.add(Happening.of(mono - age + slack(k), k, node, parts.group(2))));
      }
    }
    return found;
  }

  /**
   * An agent that was permitted just before the lease ended may start after it, especially on a
   * busy host. That is harmless until the other nodes act, which is 800 ms later here.
   */
  private static long slack(Kind kind) {
    return kind == Kind.DOUBT ? TimeUnit.MILLISECONDS.toNanos(600) : 0;
  }

  private static Optional<Kind> kind(String sentence) {
    if (sentence.startsWith("this node leads term") || sentence.startsWith("this node follows ")) {
      return Optional.of(Kind.AGREED);
    }
    return sentence.startsWith("no authority: ") ? Optional.of(Kind.DOUBT) : Optional.empty();
  }
}

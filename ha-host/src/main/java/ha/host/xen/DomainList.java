package ha.host.xen;

import ha.host.VmCounters;
import ha.host.xen.Domain.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads what {@code xl list -v} writes: a heading, then a line for each domain, Domain-0 first. */
public final class DomainList {
  private static final Pattern LINE =
      Pattern.compile(
          "(\\S.*?)\\s+(\\d{1,9})\\s+(\\d{1,18})\\s+(\\d{1,9})"
              + "\\s+([r-][b-][p-][s-][-rscwS?][d-])\\s+(\\d{1,15})\\.(\\d)"
              + "(?:\\s+([0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}))?"
              + "(?:\\s+(\\S+).*)?\\s*");

  /** Library messages that can appear within the list, such as {@code libxl: error: …}. */
  private static final Pattern REMARK = Pattern.compile("[a-z_]+: .*");

  /** Positions of the flags in the State column. */
  private static final int PAUSED = 2;

  private static final int SHUT_DOWN = 3;

  /**
   * The shutdown reason, such as crash ({@code c}), watchdog ({@code w}) or suspend ({@code s}).
   */
  private static final int WHY = 4;

  private static final int DYING = 5;

  private static final String SUSPENDED = "suspend";

  private DomainList() {}

  /** The domains; empty if the output is malformed or incomplete. */
  public static Optional<List<Domain>> read(String output) {
    List<String> lines =
        output.lines().filter(l -> !l.isBlank()).dropWhile(DomainList::isRemark).toList();
    if (lines.isEmpty() || !lines.getFirst().startsWith("Name")) {
      return Optional.empty();
    }
    List<Domain> domains = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      Matcher matcher = LINE.matcher(line);
      if (matcher.matches()) {
        domains.add(domain(matcher));
      } else if (!isRemark(line)) {
        return Optional.empty();
      }
    }
    // xl itself runs in Domain-0, so a list without it is truncated.
    boolean whole = domains.stream().anyMatch(d -> d.id() == 0);
    return whole ? Optional.of(List.copyOf(domains)) : Optional.empty();
  }

  /** A message suffix with the first malformed line; empty if there is none. */
  public static String strange(String output) {
    return output
        .lines()
        .filter(l -> !l.isBlank() && !l.startsWith("Name") && !isRemark(l))
        .filter(l -> !LINE.matcher(l).matches())
        .findFirst()
        .map(l -> ": " + l.strip())
        .orElse("");
  }

  private static boolean isRemark(String line) {
    return REMARK.matcher(line).matches();
  }

  private static Domain domain(Matcher matcher) {
    String name = matcher.group(1);
    String marks = matcher.group(5);
    State state = state(marks);
    // xl destroy pauses the domain and then removes its name. "dying" appears only at the end.
    boolean cleared = name.equals(Domain.NAMELESS) && state == State.PAUSED;
    String reason = reason(matcher.group(9));
    return new Domain(
        name,
        Integer.parseInt(matcher.group(2)),
        Long.parseLong(matcher.group(3)),
        cleared ? State.SHUT_DOWN : state,
        Optional.ofNullable(matcher.group(8)).map(u -> u.toLowerCase(java.util.Locale.ROOT)),
        reason,
        state == State.SHUT_DOWN && reason.equals(SUSPENDED) && marks.charAt(PAUSED) == '-',
        new VmCounters(
            Optional.of(Long.parseLong(matcher.group(4))),
            Optional.of(Long.parseLong(matcher.group(6) + matcher.group(7)) * 100),
            Optional.of(Long.parseLong(matcher.group(3)) << 20),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  /** Translates a shutdown code from Xen's {@code sched.h}. */
  private static String reason(@Nullable String code) {
    return switch (code) {
      case null -> "";
      case "-" -> "";
      case "0" -> "poweroff";
      case "1" -> "reboot";
      case "2" -> SUSPENDED;
      case "3" -> "crash";
      case "4" -> "watchdog";
      case "5" -> "soft reset";
      case String other -> other;
    };
  }

  private static State state(String marks) {
    if (marks.charAt(DYING) == 'd') {
      return State.DYING;
    }
    if (marks.charAt(WHY) == 'c' || marks.charAt(WHY) == 'w') {
      return State.CRASHED;
    }
    if (marks.charAt(SHUT_DOWN) == 's') {
      return State.SHUT_DOWN;
    }
    return marks.charAt(PAUSED) == 'p' ? State.PAUSED : State.RUNNING;
  }
}

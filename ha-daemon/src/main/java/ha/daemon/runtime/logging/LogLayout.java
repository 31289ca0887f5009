package ha.daemon.runtime.logging;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.regex.Pattern;

/**
 * The format of the daemon's log. Messages quote agents and callers, who must not be able to send
 * escape sequences to the reader's terminal or to forge a log entry.
 */
public final class LogLayout extends PatternLayout {
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\n\\t]]");

  /** A line that starts like a timestamp, or like a priority prefix for the journal. */
  private static final Pattern LIKE_AN_ENTRY = Pattern.compile("\\n(?=[0-9<])");

  /** Called by Logback. */
  public LogLayout() {
    setPattern("%d{yyyy-MM-dd'T'HH:mm:ss.SSSX,UTC} %-5level %logger{0}: %msg%n%ex{8}");
  }

  @Override
  public String doLayout(ILoggingEvent event) {
    String printable = CONTROL.matcher(super.doLayout(event)).replaceAll(" ");
    return LIKE_AN_ENTRY.matcher(printable).replaceAll("\n ");
  }

  /** Matches the start of a line that this logger wrote. */
  static Pattern linesOf(String logger) {
    return Pattern.compile("^\\S+ [A-Z]+ +" + Pattern.quote(logger) + ": ");
  }
}

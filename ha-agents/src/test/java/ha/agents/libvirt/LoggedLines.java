package ha.agents.libvirt;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/**
 * Captures the log of a class.
 *
 * @param marker text that is in the wanted lines, but not in those of concurrent tests
 */
record LoggedLines(Class<?> source, String marker) {
  String during(Callable<?> action) throws Exception {
    List<String> lines = new CopyOnWriteArrayList<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
          }
        };
    appender.start();
    Logger logger = (Logger) LoggerFactory.getLogger(source);
    logger.setLevel(Level.INFO);
    logger.addAppender(appender);
    try {
      action.call();
    } finally {
      logger.detachAppender(appender);
    }
    return String.join("\n", lines.stream().filter(line -> line.contains(marker)).toList());
  }
}

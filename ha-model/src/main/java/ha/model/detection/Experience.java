package ha.model.detection;

import java.time.Duration;
import java.util.List;

/**
 * The stored state of the adaptive failure detection timeout.
 *
 * @param written the configured {@code detection}; changing it resets the learned value
 * @param learnt the learned timeout
 * @param silences the newest gap (two for hangs) per required timeout, so a few dozen at most
 */
public record Experience(Duration written, Duration learnt, List<Silence> silences) {
  public Experience {
    silences = List.copyOf(silences);
  }
}

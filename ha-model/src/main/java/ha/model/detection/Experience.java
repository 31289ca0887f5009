package ha.model.detection;

import java.time.Duration;
import java.util.List;

/**
 * What a cluster remembers of its machines.
 *
 * @param written the {@code detection} of the definitions that it began with; with another one it
 *     begins anew
 * @param learnt what it has come to since
 * @param silences for each detection that any asked for, the newest (of hangs two); so they are a
 *     few dozen at most
 */
public record Experience(Duration written, Duration learnt, List<Silence> silences) {
  public Experience {
    silences = List.copyOf(silences);
  }
}

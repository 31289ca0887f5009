package ha.core;

import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Pins the codes and texts that a cluster and {@code hactl check} report in common faults. {@code
 * -Drewrite=true} regenerates the golden files.
 */
class MessagesTest {
  private static final Path FOLDER = Path.of("src/test/resources/ha/core/messages");

  /** Each has one golden file. */
  enum Topic {
    QUORUM,
    NODES,
    RESOURCES,
    EXPLANATIONS,
    REFUSALS,
    CONFIGURATION
  }

  /** An indented detail of a message; nothing if the text is empty. */
  static String line(String label, String text) {
    return text.isEmpty() ? "" : "  " + label + ": " + text.strip() + "\n";
  }

  private static Map<String, String> messages(Topic topic) {
    return switch (topic) {
      case QUORUM -> TroubledClusters.nobodyLeads();
      case NODES -> TroubledClusters.nodes();
      case RESOURCES -> TroubledClusters.resources();
      case EXPLANATIONS -> TroubledClusters.explanations();
      case REFUSALS -> TroubledClusters.refusals();
      case CONFIGURATION -> TroubledDefinitions.said();
    };
  }

  @ParameterizedTest
  @EnumSource
  void messagesMatchTheGoldenFile(Topic topic) throws IOException {
    StringBuilder text = new StringBuilder();
    messages(topic)
        .forEach((message, details) -> text.append(message).append('\n').append(details));
    Path file = FOLDER.resolve(topic.name().toLowerCase(Locale.ROOT) + ".txt");
    GoldenFiles.check(file, text);
  }
}

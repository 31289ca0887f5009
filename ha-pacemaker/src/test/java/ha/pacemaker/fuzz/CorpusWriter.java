package ha.pacemaker.fuzz;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.w3c.dom.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the scheduler corpus that {@code ConformanceTest} reads: each CIB as {@code xml/NAME.xml},
 * and Pacemaker's plan for it as {@code expected/NAME.json}.
 */
final class CorpusWriter {
  /** The date for CIBs that have none, so that the result does not depend on today's date. */
  private static final Instant DATE = Instant.parse("2026-01-01T00:00:00Z");

  private CorpusWriter() {}

  /** Returns the exit status: 1 if {@code crm_simulate} is missing or failed for a CIB. */
  static int write(List<Path> cibs, Path corpus, PrintStream out) throws IOException {
    if (!Peer.present()) {
      out.println("crm_simulate is missing; install the Debian package pacemaker-cli-utils");
      return 1;
    }
    Path inputs = Files.createDirectories(corpus.resolve("xml"));
    Path results = Files.createDirectories(corpus.resolve("expected"));
    Peer peer = new Peer(Files.createDirectories(corpus.resolve("scratch")));
    int written = 0;
    for (Path file : cibs) {
      String name = String.valueOf(file.getFileName()).replaceFirst("\\.xml$", "");
      Document cib = Xml.read(file);
      Optional<JsonNode> plan = peer.decide(cib, DATE);
      if (plan.isEmpty()) {
        out.println("crm_simulate failed or timed out for " + file);
        continue;
      }
      Files.copy(file, inputs.resolve(name + ".xml"), StandardCopyOption.REPLACE_EXISTING);
      Files.writeString(results.resolve(name + ".json"), expectation(name, cib, plan.get()));
      written++;
    }
    out.println("wrote " + written + " of " + cibs.size() + " test cases to " + corpus);
    return written == cibs.size() ? 0 : 1;
  }

  private static String expectation(String name, Document cib, JsonNode plan) {
    ObjectNode result = ((ObjectNode) plan).put("test", name);
    ObjectNode date = result.putObject("date");
    if (cib.getDocumentElement().hasAttribute("execution-date")) {
      date.put("source", "execution-date");
    } else {
      date.put("source", "argument").put("value", DATE.toString());
    }
    return result + "\n";
  }
}

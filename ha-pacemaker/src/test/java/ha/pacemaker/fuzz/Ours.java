package ha.pacemaker.fuzz;

import ha.pacemaker.cib.Cib;
import ha.pacemaker.cib.CibReader;
import ha.pacemaker.report.CorpusJson;
import ha.policy.Scheduler;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.w3c.dom.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Our scheduler. */
final class Ours {
  /** The current time for both schedulers if the CIB sets none. */
  static final Instant SOME_DAY = Instant.parse("2026-01-01T00:00:00Z");

  private Ours() {}

  /** Our plan, or an object with {@code error} if we refuse the CIB or fail. */
  static JsonNode decide(Document cib) {
    ObjectMapper mapper = new ObjectMapper();
    try {
      byte[] text = Xml.text(cib).getBytes(StandardCharsets.UTF_8);
      Cib read = CibReader.read("cib.xml", text);
      Instant now = read.executionDate().orElse(SOME_DAY);
      return mapper.readTree(
          CorpusJson.line(
              "cib",
              read.definitions(),
              read.snapshot(),
              Scheduler.decide(read.definitions(), read.snapshot(), now)));
    } catch (RuntimeException e) {
      // Whatever goes wrong is a difference to be shown.
      return mapper.readTree(CorpusJson.error("cib", e.toString()));
    }
  }
}

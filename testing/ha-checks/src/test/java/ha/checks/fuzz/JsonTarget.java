package ha.checks.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ha.model.json.Json;
import ha.model.json.QuickJson;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import java.util.Optional;

/** The fast JSON reader of hactl. Whatever it accepts, Jackson must read as the same value. */
final class JsonTarget implements FuzzTarget {
  @Override
  public List<byte[]> seeds() {
    return LogTarget.ENTRIES.stream().map(Json::bytes).toList();
  }

  @Override
  public boolean accepts(byte[] input) {
    // The daemon writes only valid UTF-8.
    byte[] json = new String(input, UTF_8).getBytes(UTF_8);
    Optional<LedgerEntry> quick = QuickJson.read(json, LedgerEntry.class);
    quick.ifPresent(entry -> assertThat(Json.read(json, LedgerEntry.class)).isEqualTo(entry));
    return quick.isPresent();
  }
}

package ha.backup.restic;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * One entry in the output of {@code restic snapshots --json}.
 *
 * @param original the first ID of a snapshot that restic has copied or retagged
 */
record ResticSnapshot(
    String id, Optional<String> original, Optional<String> tree, List<String> tags) {
  /** More would exhaust the daemon's heap (S13). It is 20 VMs with two disks, daily for 6 years. */
  static final int MAX_COUNT = 150_000;

  private record ListedSnapshot(
      @Nullable String id,
      Optional<String> original,
      Optional<String> tree,
      @Nullable List<String> tags) {}

  private static final ObjectReader READER =
      JsonMapper.builder()
          .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build()
          .readerFor(ListedSnapshot.class);

  /** Keeps only these fields, and each repeated tag once. An empty list may be null. */
  static List<ResticSnapshot> readAll(InputStream json) throws IOException {
    List<ResticSnapshot> all = new ArrayList<>();
    Map<String, String> texts = new HashMap<>();
    UnaryOperator<String> shared = text -> texts.computeIfAbsent(text, _ -> text);
    try (JsonParser parser = READER.createParser(json)) {
      JsonToken first = parser.nextToken();
      if (first != JsonToken.START_ARRAY && first != JsonToken.VALUE_NULL) {
        throw unexpected("it is not an array");
      }
      while (first == JsonToken.START_ARRAY && parser.nextToken() != JsonToken.END_ARRAY) {
        if (all.size() == MAX_COUNT) {
          throw new IOException(
              "the repository has more than %d snapshots; delete old ones with 'restic forget', and keep fewer backups"
                  .formatted(MAX_COUNT));
        }
        ListedSnapshot one = READER.readValue(parser);
        if (one == null || one.id() == null) {
          throw unexpected("a snapshot has no ID");
        }
        List<String> tags = Objects.requireNonNullElse(one.tags(), List.of());
        all.add(
            new ResticSnapshot(
                one.id(),
                one.original(),
                one.tree(),
                tags.stream().filter(Objects::nonNull).map(shared).toList()));
      }
    } catch (JacksonException e) {
      throw unexpected(e.getOriginalMessage());
    }
    return all;
  }

  private static IOException unexpected(String cause) {
    return new IOException("restic printed an unexpected list of snapshots: " + cause);
  }

  List<String> values(String key) {
    String prefix = key + "=";
    return tags.stream()
        .filter(tag -> tag.startsWith(prefix))
        .map(tag -> tag.substring(prefix.length()))
        .toList();
  }

  String value(String key) {
    return values(key).stream().findFirst().orElseThrow(() -> new IllegalArgumentException(key));
  }
}

package ha.core.call;

import ha.membership.agreement.Build;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * During a rolling upgrade, the daemon and {@code hactl} of 1.2.0 read our replies. They fail
 * without the fields {@code remedy} and {@code wayOut}, which repeat the fixes as text.
 */
public final class Format10Replies {
  private Format10Replies() {}

  public static boolean areNeededIn(int format) {
    return format < Build.NEWEST;
  }

  /** This parses the reply, so do not call it on the core's thread. */
  public static ApiReply of(ApiReply reply) {
    return reply.body().contains("\"fixes\":")
        ? new ApiReply(reply.status(), Json.text(withTexts(Json.read(reply.body(), Map.class))))
        : reply;
  }

  private static Map<Object, @Nullable Object> withTexts(Map<?, ?> fields) {
    Map<Object, @Nullable Object> all = new LinkedHashMap<>();
    fields.forEach((name, value) -> all.put(name, converted(value)));
    if (all.get("fixes") instanceof List<?> fixes) {
      all.putIfAbsent("remedy", Fix.text(List.of(Json.read(Json.text(fixes), Fix[].class))));
    }
    if (all.get("waiting") instanceof Map<?, ?> waiting
        && waiting.get("problem") instanceof Map<?, ?> problem) {
      Map<Object, @Nullable Object> extended = new LinkedHashMap<>(waiting);
      extended.put("wayOut", problem.get("remedy"));
      all.put("waiting", extended);
    }
    return all;
  }

  private static @Nullable Object converted(@Nullable Object value) {
    if (value instanceof List<?> items) {
      List<@Nullable Object> all = new ArrayList<>();
      items.forEach(item -> all.add(converted(item)));
      return all;
    }
    return value instanceof Map<?, ?> fields ? withTexts(fields) : value;
  }
}

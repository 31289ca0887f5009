package ha.jobs;

import java.util.List;

/** The objects through which handlers reach one node's programs and files. */
public record NodeServices(List<Object> all) {
  public static NodeServices of(Object... services) {
    return new NodeServices(List.of(services));
  }

  public <T> T get(Class<T> type) {
    return all.stream()
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("this node has no " + type));
  }
}

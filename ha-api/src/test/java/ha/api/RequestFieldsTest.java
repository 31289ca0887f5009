package ha.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ResourceId;
import ha.model.Role;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestFieldsTest {
  private static final Path ORIGINAL = Path.of("src/test/resources/ha/api/request-fields.txt");

  private final Map<String, String> lines = new TreeMap<>();

  /**
   * {@code -Drewrite=true} only adds new types. Edit a line if ignoring its new field is harmless.
   */
  @Test
  void everyNewFieldOfAnExistingRequestNamesItsRelease() throws IOException {
    Endpoints.ALL.forEach(endpoint -> collect(endpoint.request()));
    if (GoldenFiles.isRewriting()) {
      Map<String, String> all = new TreeMap<>(lines);
      Files.readAllLines(ORIGINAL).forEach(line -> all.put(line.split(" ", -1)[0], line));
      Files.write(ORIGINAL, all.values());
    }

    assertThat(lines.values())
        .as("add new fields to RequestFields")
        .isSubsetOf(Files.readAllLines(ORIGINAL));
  }

  @Test
  void onlyAFieldWithAValueCounts() {
    assertThat(RequestFields.usedBy(stop(true))).isEqualTo(Map.of("force", "1.0"));
    assertThat(RequestFields.usedBy(stop(false))).isEmpty();
  }

  private static OrderRequest stop(boolean force) {
    return new OrderRequest(
        new Order.TargetRoleOrder(
            new ResourceId("web"),
            Role.STOPPED,
            Optional.empty(),
            "",
            Optional.of(force),
            Optional.empty()));
  }

  private void collect(Type type) {
    if (type instanceof ParameterizedType generic) {
      Stream.of(generic.getActualTypeArguments()).forEach(this::collect);
    } else if (type instanceof Class<?> sealed && sealed.isSealed()) {
      Stream.of(sealed.getPermittedSubclasses()).forEach(this::collect);
    } else if (type instanceof Class<?> record
        && record.isRecord()
        && lines.putIfAbsent(record.getSimpleName(), record.getSimpleName()) == null) {
      for (RecordComponent field : record.getRecordComponents()) {
        if (!RequestFields.ADDED.containsKey(record.getSimpleName() + "." + field.getName())) {
          lines.merge(record.getSimpleName(), " " + field.getName(), String::concat);
        }
        collect(field.getGenericType());
      }
    }
  }
}

package ha.checks.modules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages;
import ha.membership.ledger.Meta;
import ha.model.backup.BackupManifest;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Java names become JSON names, so a rename would change the log, the backups or the requests for
 * jobs. {@code -Drewrite=true} records additions. A released line must never change.
 */
final class StoredFormsTest {
  private static final Path FILE = Path.of("src/test/resources/stored-forms.txt");

  private final Set<Type> seen = new HashSet<>();
  private final SortedSet<String> lines = new TreeSet<>();

  @Test
  void everyStoredNameIsRecorded() throws IOException {
    Stream.of(
            LedgerEntry.class,
            ClusterRecord.class,
            Meta.class,
            BackupManifest.class,
            JobMessages.JobSubmission.class,
            JobMessages.StepReport.class,
            HostInventory.InventoryQuery.class)
        .forEach(this::describe);
    assertThat(lines)
        .as("a stored name was changed or removed")
        .containsAll(Files.readAllLines(FILE));
    if (GoldenFiles.isRewriting()) {
      Files.write(FILE, lines);
    }
    assertThat(Files.readAllLines(FILE))
        .as("record new names with -Drewrite=true")
        .containsAll(lines);
  }

  private String describe(Type type) {
    if (type instanceof ParameterizedType generic) {
      return describe(generic.getRawType())
          + Stream.of(generic.getActualTypeArguments())
              .map(this::describe)
              .collect(Collectors.joining(", ", "<", ">"));
    }
    Class<?> plain = (Class<?>) type;
    JsonTypeName renamed = plain.getAnnotation(JsonTypeName.class);
    String name = renamed == null ? plain.getSimpleName() : renamed.value();
    if (plain.getName().startsWith("ha.") && seen.add(plain)) {
      members(plain).forEach(member -> lines.add(name + member));
    }
    return name;
  }

  private Stream<String> members(Class<?> type) {
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants()).map(constant -> " = " + Json.text(constant));
    } else if (type.isSealed()) {
      return Stream.of(type.getPermittedSubclasses()).map(subtype -> " = " + describe(subtype));
    }
    return Stream.ofNullable(type.getRecordComponents())
        .flatMap(Stream::of)
        .map(field -> {
          JsonProperty renamed = field.getAccessor().getAnnotation(JsonProperty.class);
          return "."
              + (renamed == null ? field.getName() : renamed.value())
              + ": "
              + describe(field.getGenericType());
        });
  }
}

package ha.checks.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import ha.checks.modules.ProductClasses;
import ha.model.message.Code;
import ha.model.message.CodeCatalog;
import ha.model.message.Coded;
import ha.model.message.Described;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every code has one description. {@code -Drewrite=true} writes docs/reference/codes.md. */
class CodesTest {
  private static final Path PAGE = Path.of("../../docs/reference/codes.md");
  private static final String INTRODUCTION =
      """
      # Problem and error codes

      Every problem, error and history event has a stable code. `hactl` shows it in square brackets, and
      JSON output and alerts have it in the field `code`. To read its description on a server, run
      `hactl explain --code CODE`.

      Scripts should match on the code, because the text of a message can change between versions.
      To start from a symptom instead, see [Problems by symptom](../owner/problems.md).

      """;

  private static Stream<JavaClass> kinds(Class<?> type) {
    return ProductClasses.MAIN.stream().filter(c -> c.isAssignableTo(type) && !c.isInterface());
  }

  private static Stream<Code> codes(JavaClass kind) {
    Class<? extends Coded> type = kind.reflect().asSubclass(Coded.class);
    return type.isEnum()
        ? Arrays.stream(type.getEnumConstants()).map(Coded::code)
        : Stream.of(Coded.of(type));
  }

  @Test
  void catalogDescribesExactlyTheCodesOfTheProduct() {
    List<Code> used = kinds(Coded.class).flatMap(CodesTest::codes).distinct().toList();
    assertThat(CodeCatalog.all().stream().map(CodeCatalog.Entry::code))
        .doesNotHaveDuplicates()
        .containsExactlyInAnyOrderElementsOf(used);
  }

  @Test
  void everyEntryHasAValidCodeAndADescription() {
    assertThat(CodeCatalog.all())
        .isNotEmpty()
        .allSatisfy(entry -> {
          assertThat(entry.code().value()).matches("[a-z][a-z0-9]*(-[a-z0-9]+)*");
          assertThat(entry.paragraphs()).as(entry.code().value()).isNotEmpty();
        });
  }

  @Test
  void kindsWithFieldsArePublicRecords() {
    assertThat(kinds(Described.class))
        .allMatch(kind -> kind.isRecord() && kind.getModifiers().contains(JavaModifier.PUBLIC))
        .allMatch(kind ->
            kind.getEnclosingClass().stream()
                .allMatch(outer -> outer.getModifiers().contains(JavaModifier.PUBLIC)));
  }

  @Test
  void pageIsTheCatalog() throws IOException {
    String generated = INTRODUCTION + CodeCatalog.markdown();
    GoldenFiles.check(PAGE, generated);
  }
}

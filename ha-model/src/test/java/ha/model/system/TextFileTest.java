package ha.model.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.yaml.syntax.YamlEdit;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  private static final String TEXT = "# Büro\nname: a\n\n";

  static Stream<byte[]> asPeopleSaveIt() {
    return Stream.of(
        TEXT.getBytes(UTF_8),
        marked(TEXT, UTF_8),
        marked(TEXT, UTF_16LE),
        marked(TEXT, UTF_16BE),
        marked(TEXT.replace("\n", "\r\n"), UTF_8),
        TEXT.replace('\n', '\r').getBytes(UTF_8));
  }

  @ParameterizedTest
  @MethodSource("asPeopleSaveIt")
  void isTheSameTextHoweverItIsSaved(byte[] bytes) throws Exception {
    assertThat(TextFile.read(bytes)).isEqualTo(TEXT);
    assertThat(TextFile.readAny(bytes)).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @MethodSource("asPeopleSaveIt")
  void isEditedInTheSameWayHoweverItIsSaved(byte[] bytes) throws Exception {
    YamlEdit edit = YamlEdit.of(TextFile.read(bytes)).orElseThrow();

    assertThat(edit.put(List.of("name"), "b").text()).isEqualTo("# Büro\nname: b\n\n");
  }

  @Test
  void ourOwnFileInAnotherEncodingIsRefused() {
    assertThatThrownBy(() -> TextFile.read(TEXT.getBytes(ISO_8859_1)))
        .hasMessage("the file has a byte that is not valid UTF-8; save the file as UTF-8");
    assertThatThrownBy(() -> TextFile.read("a: b\n".getBytes(UTF_16LE)))
        .hasMessageStartingWith("the file contains a NUL byte");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "ab", "abc"})
  void mayBeShorterThanAMark(String text) throws Exception {
    assertThat(TextFile.read(text.getBytes(UTF_8))).isEqualTo(text);
    assertThat(TextFile.readAny(text.getBytes(UTF_8))).isEqualTo(text);
  }

  @Test
  void filesOfOtherProgramsAreReadWhateverTheirCodePage(@TempDir Path directory) throws Exception {
    Path file = Files.write(directory.resolve("x.cfg"), TEXT.getBytes(ISO_8859_1));
    assertThat(TextFile.readAny(file)).isEqualTo("# B\uFFFDro\nname: a\n\n");
  }

  private static byte[] marked(String text, Charset charset) {
    return ("\uFEFF" + text).getBytes(charset);
  }
}

package ha.model.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

  @Test
  void ourOwnFileInALegacyCodePageIsRefusedWithItsLine() {
    assertThatThrownBy(() -> TextFile.read(TEXT.replace("\n", "\r\n").getBytes(ISO_8859_1)))
        .hasMessage("line 1, column 4: byte 0xFC is not valid UTF-8; save the file as UTF-8");
    assertThatThrownBy(() -> TextFile.read("a\r\rb: 5 \u00B0C".getBytes(ISO_8859_1)))
        .hasMessageStartingWith("line 3, column 6: byte 0xB0");
    assertThatThrownBy(() -> TextFile.read("a: b\n".getBytes(UTF_16LE)))
        .hasMessageStartingWith("line 1, column 2: the file contains a NUL byte");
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

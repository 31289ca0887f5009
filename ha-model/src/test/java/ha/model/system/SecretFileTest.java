package ha.model.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFileTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "key to it",
        "key to it\n",
        "key to it\r\n",
        "\uFEFFkey to it\n",
        "key to it \n",
        "\n\nkey to it\n",
        "\uFEFF\r\n \t\r\nkey to it \t\r\n",
        "key to it\r",
        "key to it\nand a note\n"
      })
  void isReadAsEditorsLeaveIt(String text) throws Exception {
    assertThat(SecretFile.read(file(text, "rw-------"))).asString().isEqualTo("key to it");
  }

  @Test
  void whiteSpaceBeforeItBelongsToIt() throws Exception {
    assertThat(SecretFile.read(file("\n  key  \n", "rw-------"))).asString().isEqualTo("  key");
  }

  /** The results are those of 1.2.0. A changed byte would make a fence fail. */
  @ParameterizedTest
  @CsvSource({
    "6bfc0a, 6bfc", // Latin-1
    "ff6b, ff6b",
    "6b856b0a, 6b856b", // NEL ends no line.
    "6be280a86b, 6be280a86b", // Nor does U+2028.
    "6b0b0c1c1f200a, 6b0b0c1c1f", // Only spaces and tabs are removed.
    "6bc2a0, 6bc2a0",
    "0c0a6b, 0c",
    "6b00, 6b00",
    "efbbbf206b, 206b",
    "efbbbf0d0a0d0a6b0d0a78, 6b",
    "efbbbfefbbbf6b, efbbbf6b",
    "0aefbbbf6b, efbbbf6b",
    "efbb, efbb",
    "0afffe, fffe",
    "200d09206b0d78, 09206b"
  })
  void keepsEveryByteOfTheSecret(String content, String secret) throws Exception {
    Path file = Files.write(file("", "rw-------"), HexFormat.of().parseHex(content));

    assertThat(SecretFile.read(file)).asHexString().isEqualToIgnoringCase(secret);
  }

  @Test
  void onlyTheSecretMustEndWithinTheLimit() throws Exception {
    String longest = "x".repeat(4095);
    Path withNotes = file("\n" + longest + "\n" + "note\n".repeat(5000), "rw-------");
    assertThat(SecretFile.read(withNotes)).asString().isEqualTo(longest);
    Path cutOff = file("\n\n" + longest + "y", "rw-------");
    assertThatThrownBy(() -> SecretFile.read(cutOff)).hasMessageContaining("longer than 4096");
    Path onlyMark = file("\uFEFF\r\n", "rw-------");
    assertThatThrownBy(() -> SecretFile.read(onlyMark)).hasMessageEndingWith("is empty");
  }

  @Test
  void oneInUtf16IsNotTakenForAnotherSecret() throws Exception {
    Path file = file("", "rw-------");
    Files.write(file, "\uFEFFkey".getBytes(StandardCharsets.UTF_16LE));
    assertThatThrownBy(() -> SecretFile.read(file)).hasMessageEndingWith("save the file as UTF-8");
  }

  @Test
  void saysWhatIsWrongAndHelps() throws IOException {
    Path open = file("key", "rw-r-----");
    assertThatThrownBy(() -> SecretFile.read(open)).hasMessageEndingWith("chmod 600 " + open);
    Path empty = file(" \n", "rw-------");
    assertThatThrownBy(() -> SecretFile.read(empty)).hasMessageEndingWith("is empty");
    Path none = directory.resolve("none");
    assertThatThrownBy(() -> SecretFile.check(none)).hasMessageEndingWith("does not exist");
    Path long4097 = file("x".repeat(4097), "rw-------");
    assertThatThrownBy(() -> SecretFile.read(long4097)).hasMessageContaining("longer than 4096");
  }

  private Path file(String text, String mode) throws IOException {
    Path file = Files.createTempFile(directory, "secret", "");
    Files.write(file, text.getBytes(StandardCharsets.UTF_8));
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }
}

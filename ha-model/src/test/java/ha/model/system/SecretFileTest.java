package ha.model.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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

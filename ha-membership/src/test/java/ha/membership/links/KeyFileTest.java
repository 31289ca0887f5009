package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileTest {
  @TempDir private Path directory = Path.of("");
  private Path file = Path.of("");

  @BeforeEach
  void name() {
    file = directory.resolve("cluster.key");
  }

  private KeyRing ring() throws LinksException {
    return new KeyStore(file, Optional.empty()).read();
  }

  private void write(byte[] content, String mode) throws Exception {
    Files.write(file, content);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  @Test
  void aCreatedKeyIsPrivateAndUsable() throws Exception {
    KeyFile.create(file);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    KeyRing first = ring();
    KeyRing second = ring();
    assertThat(first.sealing().id).isEqualTo(second.sealing().id);
    Path other = directory.resolve("other.key");
    KeyFile.create(other);
    KeyRing both = new KeyStore(other, Optional.of(file)).read();
    assertThat(both.byId(first.sealing().id)).isNotNull();
    assertThat(both.sealing().id).isNotEqualTo(first.sealing().id);
    assertThat(both.toString()).isEqualTo("KeyRing of 2");
  }

  @Test
  void anExistingKeyIsNotOverwritten() throws Exception {
    KeyFile.create(file);
    byte[] before = Files.readAllBytes(file);
    assertThatThrownBy(() -> KeyFile.create(file))
        .isInstanceOf(LinksException.class)
        .hasMessageContaining("already exists");
    assertThat(Files.readAllBytes(file)).isEqualTo(before);
  }

  @Test
  void whiteSpaceAtTheEndDoesNotCount() throws Exception {
    KeyFile.create(file);
    int id = ring().sealing().id;
    String text = Files.readString(file);
    Files.writeString(file, text.strip() + "\r\n \n");
    assertThat(ring().sealing().id).isEqualTo(id);
  }

  @Test
  void allBytesAtItsBeginningCountAsInEveryVersion() throws Exception {
    byte[] key = TestNode.secret(1);
    key[0] = '\n';
    write(key, "rw-------");
    assertThat(ring().sealing().id).isEqualTo(KeyRing.of(key).sealing().id);
  }

  @Test
  void aKeyThatOthersMayReadIsRefused() throws Exception {
    write(TestNode.secret(1), "rw-r-----");
    assertThatThrownBy(this::ring)
        .isInstanceOf(LinksException.class)
        .hasMessageContaining("rw-r-----")
        .hasMessageContaining("chmod 600 " + file);
  }

  @Test
  void weakAndMissingKeysAreRefused() throws Exception {
    assertThatThrownBy(this::ring).hasMessageContaining("is missing");
    write(new byte[31], "rw-------");
    assertThatThrownBy(this::ring).hasMessageContaining("at least 32");
    write(new byte[64], "rw-------");
    assertThatThrownBy(this::ring).hasMessageContaining("not random");
    write(new byte[5000], "rw-------");
    assertThatThrownBy(this::ring).hasMessageContaining("at most");
    write(TestNode.secret(1), "rw-------");
    assertThatThrownBy(() -> new KeyStore(file, Optional.of(file)).read())
        .hasMessageContaining("given twice");
  }
}

package ha.model.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Public keys as people store them. */
final class SshPublicKeysTest {
  private static final String DATA =
      "AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
  private static final String KEY = "ssh-ed25519 " + DATA;

  @Test
  void readsOptionsTabsAndRfc4716() {
    String options = "from=\"10.0.0.*\",command=\"echo \\\"a b\\\"\" ";
    String block =
        "---- BEGIN SSH2 PUBLIC KEY ----\r\nComment: \"a\\\r\nb\"\r\n"
            + DATA.replaceFirst(".{64}", "$0\r\n")
            + "\r\n---- END SSH2 PUBLIC KEY ----\r\n";
    assertThat(SshPublicKeys.read(block + options + KEY + "\n" + KEY.replace(' ', '\t') + "\tme"))
        .containsExactly(KEY, options + KEY, KEY + " me");
  }

  @Test
  void refusesEveryTruncationAndAWrongType() {
    for (int end = 1; end < KEY.length(); end++) {
      String text = "# keys\n" + KEY.substring(0, end);
      assertThatThrownBy(() -> SshPublicKeys.read(text))
          .hasMessage("line 2 is not a complete public key");
    }
    assertThat(SshPublicKeys.isValid("ssh-rsa " + DATA)).isFalse();
  }
}

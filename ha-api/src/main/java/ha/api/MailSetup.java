package ha.api;

import ha.model.NodeName;
import ha.model.Sha256;
import ha.model.definition.AlertDefinition;
import ha.model.definition.MailServer;
import java.util.List;
import java.util.Optional;

/**
 * Sends a test mail from every node, and then stores the password and the certificates on all of
 * them. The caller adds the recipient to the configuration afterward.
 *
 * <p>The file names depend on the account and on the certificates. A setup therefore never changes
 * a file of another server's settings, and the new settings take effect in one step.
 *
 * @param mail its files must have the names from {@link #passwordFile} and {@link #caFile}
 * @param certificates the trusted CA certificates, in PEM format
 * @param without offline nodes or witnesses that are skipped
 */
public record MailSetup(
    AlertDefinition.BySmtp mail,
    Optional<String> password,
    Optional<String> certificates,
    List<NodeName> without) {
  /** The maximum length of {@code certificates}, which must fit into a request when encrypted. */
  public static final int MAX_CERTIFICATES_LENGTH = 32 << 10;

  public MailSetup {
    without = List.copyOf(without);
  }

  /** The file for the password of an account. */
  public static String passwordFile(MailServer server, String user) {
    return file(server.address() + " " + user);
  }

  /** The file for these certificates. */
  public static String caFile(String certificates) {
    return file(certificates) + ".pem";
  }

  private static String file(String identity) {
    return "secrets/smtp-" + Sha256.hex(identity).substring(0, 12);
  }

  /** Without the password. */
  @Override
  public String toString() {
    return "MailSetup of " + mail.server().address();
  }
}

package ha.daemon.alert;

import ha.agents.command.Commands;
import ha.api.AlertMessage;
import ha.model.definition.AlertDefinition;
import ha.model.system.SecretFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** Delivers messages to a recipient. Thread-safe and blocking. */
interface Transport {
  /** Returns after the recipient has accepted the message. */
  Receipt deliver(AlertMessage message, Duration timeout)
      throws DeliveryException, InterruptedException;

  /**
   * Follows the path of a message as far as possible without sending one. A webhook or an agent has
   * no such test.
   */
  default void verify(Duration timeout) throws DeliveryException, InterruptedException {}

  /** False if these alerts have to be split over several messages. */
  default boolean fits(AlertMessage message) {
    return true;
  }

  /** Describes the destination, without secrets. */
  String where();

  /**
   * Creates the transport for a configured channel.
   *
   * @param directory the base of relative paths
   */
  static Transport of(AlertDefinition.Channel channel, Path directory, Commands commands) {
    return switch (channel) {
      case AlertDefinition.ByAgent agent ->
          new AlertAgent(agent, directory, new UserPrograms(agent.user(), commands));
      case AlertDefinition.ByMail mail ->
          new Sendmail(mail, new UserPrograms(mail.user(), commands));
      case AlertDefinition.BySmtp mail -> new Smtp(mail, directory);
      case AlertDefinition.ByWebhook webhook ->
          new Webhook(webhook, directory, new ProxySettings(System.getenv()));
    };
  }

  /** Reads a file that must be readable only by its owner. */
  static String secret(Path file) throws DeliveryException {
    try {
      return new String(SecretFile.read(file), StandardCharsets.UTF_8);
    } catch (SecretFile.Unusable e) {
      throw DeliveryException.unreached(String.valueOf(e.getMessage()));
    }
  }
}

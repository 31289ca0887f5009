package ha.daemon.alert;

import ha.agents.command.Commands;
import ha.api.AlertMessage;
import ha.model.definition.AlertDefinition;
import ha.model.system.SecretFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** Brings messages to a recipient. Thread-safe; who calls waits. */
interface Transport {
  /** Returns once the recipient has taken it. */
  void deliver(AlertMessage message, Duration timeout) throws Undelivered, InterruptedException;

  /** False if these alerts have to be split over several messages. */
  default boolean fits(AlertMessage message) {
    return true;
  }

  /** Where to, for people; no secret. */
  String where();

  /**
   * The one that the definitions ask for.
   *
   * @param directory where relative paths begin
   */
  static Transport of(AlertDefinition.Channel channel, Path directory, Commands commands) {
    return switch (channel) {
      case AlertDefinition.ByAgent agent ->
          new AlertAgent(agent, directory, new UserPrograms(agent.user(), commands));
      case AlertDefinition.ByMail mail ->
          new Sendmail(mail, new UserPrograms(mail.user(), commands));
      case AlertDefinition.ByWebhook webhook ->
          new Webhook(webhook, directory, new ProxySettings(System.getenv()));
    };
  }

  /** What a file holds that only its owner may read. */
  static String secret(Path file) throws Undelivered {
    try {
      return new String(SecretFile.read(file), StandardCharsets.UTF_8);
    } catch (SecretFile.Unusable e) {
      throw Undelivered.unreached(String.valueOf(e.getMessage()));
    }
  }
}

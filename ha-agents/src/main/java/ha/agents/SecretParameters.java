package ha.agents;

import ha.model.secret.SecretMasking;
import java.util.List;
import java.util.Map;

/**
 * Masks the secrets in a resource's parameters. Programs repeat their arguments and environment in
 * their messages, and these messages reach the status, the history, alerts and the log.
 */
public final class SecretParameters {
  private SecretParameters() {}

  /** The text without the secrets in these parameters. */
  public static String masked(String text, Map<String, String> parameters) {
    if (text.isEmpty()) {
      return text;
    }
    SecretMasking masking = new SecretMasking();
    parameters.forEach((name, value) -> {
      masking.learn(name, value);
      learn(masking, name, value);
    });
    return masking.maskedMessage(text);
  }

  /** The same result, with a reason that contains none of the secrets in these parameters. */
  public static AgentResult masked(AgentResult result, Map<String, String> parameters) {
    String reason = masked(result.reason(), parameters);
    return switch (result) {
      case AgentResult.Ok ok -> new AgentResult.Ok(ok.degraded(), reason);
      case AgentResult.Promoted promoted -> new AgentResult.Promoted(promoted.degraded(), reason);
      case AgentResult.NotRunning _ -> new AgentResult.NotRunning(reason);
      case AgentResult.Failed failed ->
          new AgentResult.Failed(failed.kind(), failed.code(), reason);
      case AgentResult.TimedOut _ -> new AgentResult.TimedOut(reason);
      case AgentResult.Unknown _ -> new AgentResult.Unknown(reason);
    };
  }

  /** Learns the secrets in a parameter that may be a command line or a list of variables. */
  public static void learn(SecretMasking masking, String name, String value) {
    masking.learn(value);
    try {
      List<String> words = Words.of(value);
      masking.learnArguments(words);
      if (name.equals("environment")) {
        words.forEach(masking::learnVariable);
      }
    } catch (IllegalArgumentException e) {
      // A value with an unclosed quote is never split into arguments.
      if (name.equals("environment")) {
        masking.addIfLong(value);
      }
    }
  }
}

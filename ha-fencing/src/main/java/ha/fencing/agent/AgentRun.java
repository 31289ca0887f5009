package ha.fencing.agent;

import ha.fencing.device.Secret;
import ha.model.secret.SecretMasking;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * How a run of an agent ended.
 *
 * @param exitCode empty if it was killed at the timeout or could not be started
 * @param started false if the program could not be started
 * @param output standard output, cut off at a limit
 * @param errors standard error, cut off at a limit; or why it could not be started
 */
record AgentRun(OptionalInt exitCode, String output, String errors, boolean started) {
  private static final int LONGEST = 300;

  AgentRun(OptionalInt exitCode, String output, String errors) {
    this(exitCode, output, errors, true);
  }

  boolean exited(int code) {
    return exitCode.isPresent() && exitCode.getAsInt() == code;
  }

  /** The last lines of output for an error message, with secrets masked. */
  String lastWords(List<Secret> secrets, Map<String, String> parameters) {
    SecretMasking masking = new SecretMasking();
    parameters.forEach(masking::learn);
    byte[] words = (errors.isBlank() ? output : errors).getBytes(StandardCharsets.UTF_8);
    secrets.forEach(secret -> blot(words, secret.bytes()));
    List<String> lines =
        masking
            .maskedMessage(new String(words, StandardCharsets.UTF_8))
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .toList();
    String last = String.join(" / ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
    return last.length() > LONGEST ? last.substring(last.length() - LONGEST) : last;
  }

  private static void blot(byte[] words, byte[] secret) {
    for (int at = 0; secret.length > 0 && at + secret.length <= words.length; at++) {
      if (Arrays.equals(words, at, at + secret.length, secret, 0, secret.length)) {
        Arrays.fill(words, at, at + secret.length, (byte) '*');
      }
    }
  }
}

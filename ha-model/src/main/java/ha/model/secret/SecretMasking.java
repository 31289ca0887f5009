package ha.model.secret;

import ha.model.SecretNames;
import ha.model.json.Json;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks secrets in text: every value whose name marks it as a secret ({@link SecretNames}), and
 * every other occurrence of a secret that it has learned. Not thread-safe.
 */
public final class SecretMasking {
  /** Replaces a secret. */
  public static final String MASK = "<masked>";

  /** Shorter values, such as the 1 of {@code USE_TOKEN=1}, would mask unrelated text. */
  private static final int MIN_LENGTH = 3;

  /** Marks the place where a message was shortened, possibly in the middle of a secret. */
  private static final char ELLIPSIS = '…';

  /** The password in a URL, and the credentials in an HTTP header. */
  private static final List<Pattern> CREDENTIALS =
      List.of(
          Pattern.compile("://[^\\s/:@]*+:([^\\s/]+)@"),
          Pattern.compile("(?i)authorization: *+(?:basic|bearer) ++([\\w.~+/=-]+)"));

  private static final Pattern SHELL_OPERATOR = Pattern.compile("[;&|)]");

  /**
   * Matches the part before the value in {@code key: value}, {@code key=value} and {@code --key
   * value}. The value itself is scanned manually, because a long one would overflow the regex
   * stack.
   */
  private static final Pattern KEY =
      Pattern.compile(
          "(?<key>(?<![\\w.-])-{1,2}[A-Za-z][\\w.-]*(?=[ \\t])|(?<![\\w.-])[\\w.-]+)"
              + "(?<between>\"?'?[ \\t]*[:=][ \\t]*|[ \\t]+)");

  /** A value such as {@code true} or {@code 8080}, which also occurs in unrelated text. */
  private static final Pattern COMMON = Pattern.compile("\\p{Alpha}{0,7}|\\d{1,7}");

  private static final Set<String> BEFORE_VARIABLE = Set.of("-e", "--env", "env", "/usr/bin/env");
  private static final String ENV_OPTION = "--env=";

  private final Set<String> secrets = new TreeSet<>();
  private final Set<String> variables = new TreeSet<>();
  private final Set<String> keys = new TreeSet<>();

  /** Learns the secrets in free text, such as a command line or a configuration file. */
  public void learn(String text) {
    for (Range range : values(text, SecretMasking::isSecret)) {
      String value = bare(text.substring(range.from(), range.to()));
      addIfLong(value);
      addIfLong(SHELL_OPERATOR.split(value, 2)[0]);
    }
    credentials(text).forEach(range -> addIfLong(text.substring(range.from(), range.to())));
  }

  /** Learns from {@code NAME=VALUE}, {@code --option=value} and {@code --option value}. */
  public void learnArguments(List<String> arguments) {
    boolean afterSecretOption = false;
    boolean atVariable = false;
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      if (argument.startsWith(ENV_OPTION)) {
        learnVariable(argument.substring(ENV_OPTION.length()));
      } else if (atVariable && !argument.startsWith("-")) {
        learnVariable(argument);
      }
      atVariable = BEFORE_VARIABLE.contains(argument) || (atVariable && equals > 0);
      if (afterSecretOption && !argument.startsWith("--")) {
        addIfLong(argument);
      } else if (equals > 0 && SecretNames.isSecret(argument.substring(0, equals))) {
        addIfLong(argument.substring(equals + 1));
      }
      learn(argument); // It may be a script, as after "sh -c".
      afterSecretOption = equals < 0 && argument.startsWith("-") && SecretNames.isSecret(argument);
    }
  }

  /** Learns {@code NAME=VALUE}. Any variable can be a secret, whatever its name. */
  public void learnVariable(String assignment) {
    int equals = assignment.indexOf('=');
    if (equals > 0) {
      variables.add(assignment.substring(0, equals));
      addUnlessCommon(assignment.substring(equals + 1));
    }
  }

  /** The same for an entry of a map, such as an HTTP header. */
  public void learnEntry(String key, String value) {
    keys.add(key);
    addUnlessCommon(value);
  }

  private void addUnlessCommon(String value) {
    if (!COMMON.matcher(value).matches()) {
      addIfLong(value);
    }
  }

  /** Learns a parameter: its whole value if the name marks a secret, else the secrets in it. */
  public void learn(String name, String value) {
    if (SecretNames.isSecret(name)) {
      add(value);
    } else {
      learn(value);
    }
  }

  /** Adds a value that is probably a secret, unless it is too short to be recognized. */
  public void addIfLong(String secret) {
    if (secret.length() >= MIN_LENGTH) {
      add(secret);
    }
  }

  /** Adds a secret of any length, together with its single lines and its JSON spelling. */
  private void add(String secret) {
    if (secret.isEmpty()) {
      return;
    }
    String inJson = Json.text(secret);
    secrets.add(secret);
    secrets.add(inJson.substring(1, inJson.length() - 1));
    secret.lines().map(String::strip).filter(l -> l.length() >= MIN_LENGTH).forEach(secrets::add);
  }

  /** Masks a document, in which {@code password: x} is a key with its value. */
  public String masked(String text) {
    return masked(text, this::hasSecretValue);
  }

  /** Masks a message, in which {@code password: wrong} is a sentence and stays readable. */
  public String maskedMessage(String text) {
    return masked(text, entry -> entry.group("between").equals("=") && hasSecretValue(entry));
  }

  private String masked(String text, Predicate<MatchResult> isSecret) {
    String known = withoutKnownSecrets(text);
    StringBuilder result = new StringBuilder();
    int done = 0;
    for (Range value : values(known, isSecret)) {
      result.append(known, done, value.from());
      result.append(hidden(known.substring(value.from(), value.to())));
      done = value.to();
    }
    return result.append(known, done, known.length()).toString();
  }

  /** Marks all occurrences first, so that secrets that overlap are all masked completely. */
  private String withoutKnownSecrets(String text) {
    BitSet marked = new BitSet();
    markAll(text, MASK, marked); // A secret such as "ask" must not garble an earlier mask.
    credentials(text).forEach(range -> marked.set(range.from(), range.to()));
    for (String secret : secrets) {
      markAll(text, secret, marked);
      markFragments(text, secret, marked);
    }
    StringBuilder result = new StringBuilder();
    int done = 0;
    for (int from = marked.nextSetBit(0); from >= 0; from = marked.nextSetBit(done)) {
      result.append(text, done, from).append(MASK);
      done = marked.nextClearBit(from);
    }
    return result.append(text, done, text.length()).toString();
  }

  private static void markAll(String text, String secret, BitSet marked) {
    for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
      marked.set(at, at + secret.length());
    }
  }

  private static void markFragments(String text, String secret, BitSet marked) {
    for (int cut = text.indexOf(ELLIPSIS); cut >= 0; cut = text.indexOf(ELLIPSIS, cut + 1)) {
      for (int length = MIN_LENGTH; length < secret.length(); length++) {
        if (text.regionMatches(cut - length, secret, 0, length)) {
          marked.set(cut - length, cut);
        }
        if (text.regionMatches(cut + 1, secret, secret.length() - length, length)) {
          marked.set(cut + 1, cut + 1 + length);
        }
      }
    }
  }

  private record Range(int from, int to) {}

  private static List<Range> credentials(String text) {
    return CREDENTIALS.stream()
        .flatMap(pattern -> pattern.matcher(text).results())
        .map(match -> new Range(match.start(1), match.end(1)))
        .toList();
  }

  /** The positions of the values of secret keys, in order. */
  private static List<Range> values(String text, Predicate<MatchResult> isSecret) {
    List<Range> found = new ArrayList<>();
    Matcher entry = KEY.matcher(text);
    int from = 0;
    while (entry.find(from)) {
      int end = isSecret.test(entry) ? valueEnd(text, entry.end()) : entry.end();
      if (end > entry.end()) {
        found.add(new Range(entry.end(), end));
        from = end;
      } else {
        from = entry.end("key");
      }
    }
    return found;
  }

  /** The index after a value's closing quote, or after its last character if it is unquoted. */
  private static int valueEnd(String text, int from) {
    char quote = from < text.length() ? text.charAt(from) : ' ';
    if (quote == '"' || quote == '\'') {
      for (int i = from + 1; i < text.length(); i++) {
        if (text.charAt(i) == quote) {
          return i + 1;
        }
        i += quote == '"' && text.charAt(i) == '\\' ? 1 : 0;
      }
      return text.length();
    }
    int end = from;
    while (end < text.length() && " \t\r\n\"'".indexOf(text.charAt(end)) < 0) {
      end++;
    }
    while (end > from && ",}]".indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    return end;
  }

  private boolean hasSecretValue(MatchResult entry) {
    String between = entry.group("between");
    return isSecret(entry)
        || (between.equals("=") && variables.contains(entry.group("key")))
        || (!between.isBlank() && keys.contains(entry.group("key")));
  }

  /** Without a colon or an equals sign only options have values. */
  private static boolean isSecret(MatchResult entry) {
    String key = entry.group("key");
    return SecretNames.isSecret(key) && (key.startsWith("-") || !entry.group("between").isBlank());
  }

  private static String hidden(String value) {
    String quote = value.length() == bare(value).length() ? "" : value.substring(0, 1);
    return quote + MASK + quote;
  }

  private static String bare(String value) {
    boolean quoted = value.length() >= 2 && (value.charAt(0) == '"' || value.charAt(0) == '\'');
    return quoted ? value.substring(1, value.length() - 1) : value;
  }
}

package ha.model.definition;

import ha.model.key.Spelling;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request body or header value with placeholders such as <code>{{text}}</code>. */
public record WebhookTemplate(String text) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([^{}]*)}}");

  /** The values that a template can use. docs/guides/monitoring/alerts.md describes them. */
  public enum Placeholder {
    TEXT(false),
    SUBJECT(false),
    CLUSTER(false),
    SENDER(false),
    SEVERITY(false),
    TOKEN(false),
    DOWN(false),
    NEEDS_ACTION(false),
    KIND(true),
    STATE(true),
    KEY(true),
    NODE(true),
    RESOURCE(true),
    TIME(true),
    CODE(true),
    FIELDS(true),
    FIXES(true);

    private final boolean perAlert;

    Placeholder(boolean perAlert) {
      this.perAlert = perAlert;
    }
  }

  /** The names of all placeholders in the text, including unknown ones. */
  public List<String> names() {
    return PLACEHOLDER.matcher(text).results().map(WebhookTemplate::name).distinct().toList();
  }

  /** True if the text contains this placeholder. */
  public boolean uses(Placeholder placeholder) {
    return names().contains(Spelling.of(placeholder));
  }

  /** True if the text uses a value that only a single alert has. */
  public boolean isPerAlert() {
    return names().stream().anyMatch(name -> Spelling.constant(Placeholder.class, name).perAlert);
  }

  /** Replaces the placeholders, which must all be known. Values are not searched for more. */
  public String fill(Function<Placeholder, String> values) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(match ->
            Matcher.quoteReplacement(
                values.apply(Spelling.constant(Placeholder.class, name(match)))));
  }

  private static String name(MatchResult match) {
    return match.group(1).strip();
  }
}

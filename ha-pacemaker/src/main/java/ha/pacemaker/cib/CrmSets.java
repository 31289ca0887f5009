package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads crm shell's name-value sets, and the rules of sets and locations. */
final class CrmSets {
  private static final Pattern REFERENCE = Pattern.compile("\\$id-ref=(.+)");
  private static final Pattern ID = Pattern.compile("\\$id=(.+)");
  private static final Pattern ROLE = Pattern.compile("\\$?role=(.+)");
  private static final Pattern PAIR_WITH_ID = Pattern.compile("\\$([^:=]+):([^=]+)=(.*)");
  private static final Pattern PAIR_ELSEWHERE = Pattern.compile("@([^:]+)(?::(.+))?");
  private static final Pattern COMPARISON =
      Pattern.compile("(?:(string|version|number|integer):)?(lte?|gte?|eq|ne)");
  private static final Pattern VALUE = Pattern.compile("(?:(literal|param|meta)\\{(.*)\\}|(.*))");

  private static final Pattern DATE_PART =
      Pattern.compile(
          "(start|end|moon|(?:week)?years?|[a-z]+days|(?:hour|minute|month|week)s)=(.*)");

  private CrmSets() {}

  /**
   * Reads consecutive sets.
   *
   * @param kinds maps each introducing keyword to an element name
   * @param unsaid the element name for a first set without a keyword; empty if that is not allowed
   */
  static void into(XmlElement owner, CrmWords words, Map<String, String> kinds, String unsaid) {
    if (!unsaid.isEmpty() && words.next().matches("rule|[@$].*|.*[=:].*")) {
      owner.add(set(words, unsaid, usualId(owner, unsaid)));
    }
    while (kinds.containsKey(words.next())) {
      String kind = kinds.getOrDefault(words.take(""), unsaid);
      owner.add(set(words, kind, usualId(owner, kind)));
    }
  }

  private static String usualId(XmlElement owner, String kind) {
    int others = owner.all(kind).size();
    return owner.id() + "-" + kind + (others == 0 ? "" : "-" + (others + 1));
  }

  /** Reads one set: either a reference, or an ID, a score, rules and pairs. */
  static XmlElement set(CrmWords words, String kind, String usualId) {
    XmlElement set = words.element(kind);
    if (takeId(set, words, usualId)) {
      words.score(set);
      rules(words, set);
      pairs(words, set);
    }
    return set;
  }

  /** Sets the element's ID or reference. Returns false for a reference, which has no content. */
  private static boolean takeId(XmlElement e, CrmWords words, String usualId) {
    Optional<Matcher> reference = words.match(REFERENCE);
    reference.ifPresentOrElse(
        other -> e.set("id-ref", other.group(1)),
        () -> e.set("id", words.match(ID).map(id -> id.group(1)).orElse(usualId)));
    return reference.isEmpty();
  }

  private static void pairs(CrmWords words, XmlElement set) {
    while (words.next().matches("(?s)@.+|[^=]+=.*")) {
      XmlElement pair = set.add(words.element("nvpair"));
      Optional<Matcher> elsewhere = words.match(PAIR_ELSEWHERE);
      Optional<Matcher> named = elsewhere.isPresent() ? elsewhere : words.match(PAIR_WITH_ID);
      if (elsewhere.isPresent()) {
        pair.set("id-ref", elsewhere.get().group(1));
        Optional.ofNullable(elsewhere.get().group(2)).ifPresent(name -> pair.set("name", name));
      } else if (named.isPresent()) {
        pair.set("id", named.get().group(1)).set("name", named.get().group(2));
        pair.set("value", named.get().group(3));
      } else {
        String[] parts = words.take("").split("=", 2);
        pair.set("name", parts[0]).set("value", parts[1]);
      }
    }
  }

  /** Reads consecutive rules. */
  static void rules(CrmWords words, XmlElement owner) {
    while (words.next().equalsIgnoreCase("rule")) {
      XmlElement rule = owner.add(words.element("rule"));
      words.take("");
      if (!takeId(rule, words, owner.id() + "-rule-" + owner.children().size())) {
        continue;
      }
      words.match(ROLE).ifPresent(role -> rule.set("role", role.group(1)));
      if (!words.score(rule)) {
        rule.set("score", "INFINITY");
      }
      rule.add(expression(words));
      String joining = words.next().equalsIgnoreCase("or") ? "or" : "and";
      rule.set("boolean-op", joining);
      while (words.accept(joining)) {
        rule.add(expression(words));
      }
    }
  }

  private static XmlElement expression(CrmWords words) {
    SourcePosition at = words.position();
    if (words.accept("date")) {
      return date(words, at);
    }
    XmlElement e = new XmlElement("expression", at);
    String first = words.take("a node attribute");
    if (first.equals("defined") || first.equals("not_defined")) {
      return e.set("operation", first).set("attribute", words.take("a node attribute"));
    }
    e.set("attribute", first);
    Matcher comparison =
        words.match(COMPARISON).orElseThrow(() -> words.wrong("lt, gt, lte, gte, eq or ne"));
    Optional.ofNullable(comparison.group(1)).ifPresent(type -> e.set("type", type));
    e.set("operation", comparison.group(2));
    Matcher value = words.match(VALUE).orElseThrow(() -> words.wrong("a value"));
    Optional<String> source = Optional.ofNullable(value.group(1));
    source.ifPresent(s -> e.set("value-source", s));
    return e.set("value", value.group(source.isPresent() ? 2 : 3));
  }

  /** {@code date lt END}, {@code gt START}, {@code in start=… end=…} or {@code spec hours=…}. */
  private static XmlElement date(CrmWords words, SourcePosition at) {
    String operation = words.take("lt, gt, in or spec");
    XmlElement date = new XmlElement("date_expression", at);
    switch (operation) {
      case "lt" -> date.set("end", words.take("a date"));
      case "gt" -> date.set("start", words.take("a date"));
      case "in", "in_range" -> operation = "in_range";
      case "spec", "date_spec" -> operation = "date_spec";
      default -> throw words.wrong("'lt', 'gt', 'in' or 'spec' before this position");
    }
    date.set("operation", operation);
    XmlElement calendar =
        new XmlElement(operation.equals("date_spec") ? operation : "duration", at);
    words.pairs(
        DATE_PART, (name, value) -> (name.matches("start|end") ? date : calendar).set(name, value));
    if (!calendar.attributes().isEmpty()) {
      date.add(calendar);
    }
    return date;
  }
}

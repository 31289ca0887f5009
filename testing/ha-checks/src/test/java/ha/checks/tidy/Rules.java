package ha.checks.tidy;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** All rules by name; the name is also that of the directory with its samples. */
final class Rules {
  private Rules() {}

  static final Map<String, Rule> ALL =
      Collections.unmodifiableMap(
          new TreeMap<String, Rule>(
              Map.ofEntries(
                  Map.entry("text-match", new TextMatchRule()),
                  Map.entry("formatted", new FormattedRule()),
                  Map.entry("java-lengths", new JavaLengthsRule()),
                  Map.entry("package-info", new PackageInfoRule()),
                  Map.entry("unfinished", WordRules.UNFINISHED),
                  Map.entry("glossary", WordRules.GLOSSARY),
                  Map.entry("machine-paths", WordRules.MACHINE_PATHS),
                  Map.entry("links", new LinksRule()),
                  Map.entry("file-size", new FileSizeRule()),
                  Map.entry("last-newline", new LastNewlineRule()),
                  Map.entry("yaml", new YamlRule()))));

  static Rule named(String name) {
    Rule rule = ALL.get(name);
    if (rule == null) {
      throw new IllegalArgumentException("no rule '" + name + "'; there are " + ALL.keySet());
    }
    return rule;
  }
}

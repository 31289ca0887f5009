package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads {@code alert} of crm configure (crm(8)). */
final class CrmAlerts {
  private static final Map<String, String> SETS =
      Map.of("attributes", "instance_attributes", "meta", "meta_attributes");
  private static final Pattern KIND = Pattern.compile("nodes|fencing|resources|attributes");

  private CrmAlerts() {}

  static XmlElement read(SourcePosition at, CrmWords words) {
    String id = words.take("a name");
    XmlElement alert = CrmSets.element("alert", at, Map.of("id", id, "path", words.take("a path")));
    CrmSets.into(alert, words, SETS, "");
    if (words.accept("select")) {
      alert.add(select(words));
    }
    while (words.accept("to")) {
      boolean braces = words.accept("{");
      SourcePosition place = words.position();
      String name = id + "-" + (alert.all("recipient").size() + 1);
      XmlElement recipient =
          CrmSets.element(
              "recipient", place, Map.of("id", name, "value", words.take("a recipient")));
      CrmSets.into(recipient, words, SETS, "");
      if (braces && !words.accept("}")) {
        throw words.wrong("}");
      }
      alert.add(recipient);
      CrmSets.into(alert, words, SETS, "");
    }
    return alert;
  }

  private static XmlElement select(CrmWords words) {
    SourcePosition at = words.position();
    XmlElement select = CrmSets.element("select", at, Map.of());
    for (var word = words.match(KIND); word.isPresent(); word = words.match(KIND)) {
      XmlElement kind = CrmSets.element("select_" + word.get().group(), at, Map.of());
      if (words.accept("{")) {
        while (!words.accept("}")) {
          kind.add(
              CrmSets.element("attribute", at, Map.of("name", words.take("an attribute or }"))));
        }
      }
      select.add(kind);
    }
    return select;
  }
}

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
    XmlElement alert = new XmlElement("alert", at).set("id", id).set("path", words.take("a path"));
    CrmSets.into(alert, words, SETS, "");
    if (words.accept("select")) {
      alert.add(select(words));
    }
    while (words.accept("to")) {
      boolean braces = words.accept("{");

      String name = id + "-" + (alert.all("recipient").size() + 1);
      XmlElement recipient =
          words.element("recipient").set("id", name).set("value", words.take("a recipient"));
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
    XmlElement select = new XmlElement("select", at);
    for (var word = words.match(KIND); word.isPresent(); word = words.match(KIND)) {
      XmlElement kind = select.add(new XmlElement("select_" + word.get().group(), at));
      if (words.accept("{")) {
        while (!words.accept("}")) {
          kind.add(new XmlElement("attribute", at).set("name", words.take("an attribute or }")));
        }
      }
    }
    return select;
  }
}

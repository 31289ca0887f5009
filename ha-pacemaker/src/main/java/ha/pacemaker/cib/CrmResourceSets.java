package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads sets of resources as crm shell writes them: {@code a ( b c:start ) [ d e ]}. Brackets begin
 * a set, and so does another role or action.
 */
final class CrmResourceSets {
  private static final Pattern OPENING = Pattern.compile("([(\\[])(.*)");
  private static final Pattern OPTION = Pattern.compile("(sequential|require-all)=(.+)");

  private final XmlElement constraint;
  private final String qualifier;

  /** The attributes of the current set. */
  private final Map<String, String> common = new LinkedHashMap<>();

  private final List<XmlElement> members = new ArrayList<>();

  /**
   * @param constraint receives the sets
   * @param qualifier the meaning of a suffix after a colon: {@code role} or {@code action}
   */
  CrmResourceSets(XmlElement constraint, String qualifier) {
    this.constraint = constraint;
    this.qualifier = qualifier;
  }

  /** Reads until the end or a closing brace. */
  void read(CrmWords words) {
    SourcePosition at = words.position();
    while (!words.isEmpty() && !words.accept("}")) {
      at = words.position();
      String word = words.take("");
      var opening = OPENING.matcher(word);
      var option = OPTION.matcher(word);
      if (opening.matches()) {
        end(at);
        common.put("sequential", "false");
        if (opening.group(1).equals("[")) {
          common.put("require-all", "false");
        }
        word = opening.group(2);
      } else if (option.matches()) {
        common.put(option.group(1), option.group(2));
        continue;
      }
      String resource = word.replaceFirst("[)\\]]$", "");
      if (!resource.isEmpty() && !resource.equals("_rsc_set_")) {
        member(resource, at);
      }
      if (resource.length() < word.length()) {
        end(at);
      }
    }
    end(at);
  }

  private void member(String word, SourcePosition at) {
    String[] parts = word.split(":", 2);
    String said = parts.length == 2 ? parts[1] : "";
    if (!members.isEmpty() && !common.getOrDefault(qualifier, "").equals(said)) {
      Map<String, String> brackets = new LinkedHashMap<>(common);
      end(at);
      common.putAll(brackets);
      common.remove(qualifier);
    }
    if (!said.isEmpty()) {
      common.put(qualifier, said);
    }
    members.add(new XmlElement("resource_ref", at).set("id", parts[0]));
  }

  private void end(SourcePosition at) {
    if (!members.isEmpty()) {
      XmlElement set = constraint.add(new XmlElement("resource_set", at));
      common.forEach(set::set);
      set.set("id", constraint.id() + "-set-" + constraint.children().size());
      members.forEach(set::add);
    }
    members.clear();
    common.clear();
  }
}

package ha.setup.doctor;

import ha.api.DoctorFinding;
import ha.model.NodeName;
import ha.model.message.Fix;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Findings that have the same code and the same fix, apart from a node's name. */
public record FindingGroup(List<DoctorFinding> findings, List<NodeName> nodes) {
  public static List<FindingGroup> of(List<DoctorFinding> all, List<NodeName> nodes) {
    return all.stream()
        .collect(
            Collectors.groupingBy(
                one -> List.of(one.severity(), one.code(), generalFix(one, nodes)),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(same -> new FindingGroup(same, nodes))
        .toList();
  }

  /** Each text with the nodes that it applies to. */
  public Map<String, List<NodeName>> texts() {
    Map<String, List<NodeName>> exact = nodesBy(DoctorFinding::text);
    Map<String, List<NodeName>> merged =
        nodesBy(one -> general(one.text(), one.node().stream().toList()));
    return exact.size() > 1 && merged.size() == 1 ? merged : exact;
  }

  public String fix() {
    return findings.stream().map(DoctorFinding::fixes).distinct().count() == 1
        ? Fix.text(findings.getFirst().fixes())
        : generalFix(findings.getFirst(), nodes);
  }

  private Map<String, List<NodeName>> nodesBy(Function<DoctorFinding, String> text) {
    return findings.stream()
        .distinct()
        .collect(
            Collectors.groupingBy(
                text,
                LinkedHashMap::new,
                Collectors.flatMapping(one -> one.node().stream(), Collectors.toList())));
  }

  private static String generalFix(DoctorFinding finding, List<NodeName> nodes) {
    return general(Fix.text(finding.fixes()), finding.node().map(List::of).orElse(nodes));
  }

  /** Replaces the first of these names that occurs with a placeholder. */
  private static String general(String text, List<NodeName> names) {
    return names.stream()
        .map(node -> text.replaceAll("\\b" + Pattern.quote(node.value()) + "\\b", "NODE"))
        .filter(changed -> !changed.equals(text))
        .findFirst()
        .orElse(text);
  }
}

package ha.pacemaker.cib;

import ha.model.definition.FencingLevel;
import ha.model.definition.SourcePosition;
import ha.model.system.TextFile;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A CIB with the additional details that the importer needs.
 *
 * @param cib the content, converted to our model
 * @param topology the fencing levels
 * @param leftovers the parts of the configuration that were not converted
 * @param ambiguities text that could also be read in another way
 * @param templates the names of the templates
 * @param start the position of the root element
 */
public record CibDocument(
    Cib cib,
    List<FencingLevel> topology,
    List<CibAlert> alerts,
    List<IgnoredPart> leftovers,
    List<IgnoredPart> ambiguities,
    CibPositions positions,
    SortedSet<String> templates,
    SourcePosition start) {
  public CibDocument {
    templates = Collections.unmodifiableSortedSet(new TreeSet<>(templates));
    topology = List.copyOf(topology);
    alerts = List.copyOf(alerts);
    leftovers = List.copyOf(leftovers);
    ambiguities = List.copyOf(ambiguities);
  }

  /**
   * Reads a document.
   *
   * @param file the file name, for positions
   * @param zone the nodes' time zone; queried only if a rule depends on it
   * @throws IllegalArgumentException with the position and cause, if the document is invalid
   */
  public static CibDocument read(String file, byte[] xml, Supplier<ZoneId> zone) {
    XmlElement root = XmlElement.parse(file, xml);
    Cib cib = CibReader.asWritten(root, zone);
    return new CibDocument(
        cib,
        CibTopology.levels(root),
        CibAlert.of(root, zone),
        CibIgnoredParts.of(root, cib.definitions()),
        FileFormat.of(xml).equals(Optional.of(FileFormat.CRM_SHELL))
            ? CrmLexer.read(file, TextFile.readAny(xml)).ambiguities()
            : List.of(),
        new CibPositions(root),
        templates(root),
        root.position());
  }

  private static SortedSet<String> templates(XmlElement root) {
    return root.configured("resources").stream()
        .filter(resource -> resource.name().equals("template"))
        .map(XmlElement::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}

package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads the {@code xml} command, which crm shell prints for objects that its syntax cannot express.
 */
final class CrmXml {
  private CrmXml() {}

  /**
   * Reads the element.
   *
   * @param xml the lines of the command, with spaces in place of the word {@code xml}
   */
  static XmlElement read(SourcePosition at, String xml) {
    // Leading line breaks give every element its position in the whole file.
    String placed = "\n".repeat(at.line() - 1) + xml;
    return XmlReader.read(at.file(), placed.getBytes(StandardCharsets.UTF_8));
  }

  /** The section of the configuration that holds this element; empty if that is not known. */
  static Optional<String> section(XmlElement e) {
    return Optional.ofNullable(
        switch (e.name()) {
          case "node" -> "nodes";
          case "primitive", "template", "group", "clone", "master", "bundle" -> "resources";
          case "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket" -> "constraints";
          case "cluster_property_set" -> "crm_config";
          case "tag" -> "tags";
          case "alert" -> "alerts";
          case "acl_role", "acl_target", "acl_group", "acl_user" -> "acls";
          // crm shell omits the parent, so only the usual ids show which defaults these are.
          case "meta_attributes" ->
              e.id().matches("(rsc|op)[-_].*") ? e.id().split("[-_]")[0] + "_defaults" : null;
          default -> null;
        });
  }
}

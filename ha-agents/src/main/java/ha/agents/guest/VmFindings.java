package ha.agents.guest;

import ha.agents.libvirt.LibvirtDefinition;
import ha.agents.vm.VmParameters;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.snapshot.GuestDigest;
import ha.model.vm.HypervisorType;
import ha.model.yaml.ReadResult;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the inline VM definitions of a new configuration. A stored configuration is not checked,
 * so it always loads.
 */
public final class VmFindings {
  private VmFindings() {}

  /** {@code read} is the result of reading {@code yaml}. */
  public static ReadResult addedTo(ReadResult read, String yaml) {
    List<Finding> errors = read.definitions().map(all -> of(all, yaml)).orElse(List.of());
    return errors.isEmpty()
        ? read
        : new ReadResult(
            Optional.empty(),
            Stream.concat(read.findings().stream(), errors.stream()).sorted().toList());
  }

  public static List<Finding> of(Definitions definitions, String yaml) {
    Findings findings = new Findings();
    Map<String, ResourceId> owners = new HashMap<>();
    for (Primitive resource : definitions.primitives()) {
      Map<String, String> given = AttributeSet.withoutRule(resource.parameters());
      String text = given.get(VmParameters.DEFINITION);
      if (text == null || !GuestDigest.appliesTo(resource.agent())) {
        continue;
      }
      HypervisorType type =
          resource.agent().type().equals(HypervisorType.XEN_AGENT)
              ? HypervisorType.XEN
              : HypervisorType.KVM;
      List<String> errors =
          StartCheck.errors(type, given.getOrDefault("name", resource.id().value()), text);
      errors.forEach(error ->
          findings.error(
              FindingCode.CONFIG_INVALID_VALUE,
              syntaxError(type, text, resource.position(), yaml).orElse(resource.position()),
              "the definition of '" + resource.id() + "' is invalid: " + error,
              "",
              ""));
      if (errors.isEmpty()) {
        StartCheck.parse(type, text)
            .uuid()
            .map(uuid -> owners.putIfAbsent(uuid, resource.id()))
            .ifPresent(first ->
                findings.error(
                    FindingCode.CONFIG_DUPLICATE_RESOURCE,
                    resource.position(),
                    "the VMs '" + first + "' and '" + resource.id() + "' have the same UUID",
                    "a different UUID for each VM",
                    "give the copy a new UUID from uuidgen, and new MAC addresses"));
      }
    }
    return findings.sorted();
  }

  /**
   * The position of an XML syntax error in the configuration. Empty unless the definition is a
   * literal block, in which each line of the XML is a line of the file.
   */
  private static Optional<SourcePosition> syntaxError(
      HypervisorType type, String text, SourcePosition resource, String yaml) {
    int row = type == HypervisorType.XEN ? 0 : LibvirtDefinition.malformedLine(text);
    List<String> xml = text.strip().lines().map(String::strip).toList();
    List<String> file = yaml.lines().toList();
    List<String> rest = file.stream().skip(resource.line()).map(String::strip).toList();
    int start = Collections.indexOfSubList(rest, xml);
    if (start < 0 || row < 1 || row > xml.size()) {
      return Optional.empty();
    }
    int line = resource.line() + start + row;
    int column = file.get(line - 1).indexOf(xml.get(row - 1)) + 1;
    return Optional.of(new SourcePosition(resource.file(), line, column));
  }
}

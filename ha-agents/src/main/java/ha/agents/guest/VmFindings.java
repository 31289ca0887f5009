package ha.agents.guest;

import ha.agents.vm.VmParameters;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.snapshot.GuestDigest;
import ha.model.vm.HypervisorType;
import ha.model.yaml.ReadResult;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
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

  public static ReadResult addedTo(ReadResult read) {
    List<Finding> errors = read.definitions().map(VmFindings::of).orElse(List.of());
    return errors.isEmpty()
        ? read
        : new ReadResult(
            Optional.empty(),
            Stream.concat(read.findings().stream(), errors.stream()).sorted().toList());
  }

  public static List<Finding> of(Definitions definitions) {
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
              resource.position(),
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
}

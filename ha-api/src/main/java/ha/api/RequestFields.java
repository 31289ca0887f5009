package ha.api;

import ha.model.NodeName;
import ha.model.Versions;
import ha.model.message.Fix;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The fields that were added to existing requests. An older daemon ignores them, and would carry
 * out another request than the user made. {@code RequestFieldsTest} finds a field that is missing
 * here.
 */
public final class RequestFields {
  /** The first release that knows each field. */
  static final Map<String, String> ADDED =
      Map.ofEntries(
          Map.entry("CreateVm.settings", "1.0"),
          Map.entry("DiskImage.member", "1.0"),
          Map.entry("TokenCreation.vms", "1.1"),
          Map.entry("TargetRoleOrder.force", "1.0"),
          Map.entry("TargetRoleOrder.discardOverlay", "1.0"),
          Map.entry("FenceConfirmOrder.ignorePowerState", "1.1"),
          Map.entry("LeadAloneOrder.ignorePowerState", "1.1"),
          Map.entry("RollBackSnapshot.includeDetached", "1.2"),
          Map.entry("PruneBackups.alsoRemove", "1.2"),
          Map.entry("BackupFile.overlay", "1.2"),
          Map.entry("VmPlatform.emulatedDevices", "1.2"),
          Map.entry("VmPlatform.uefi", "1.2"),
          Map.entry("VmPlatform.randomUuid", "1.2"),
          Map.entry("StorageTarget.fileSystem", "1.2"),
          Map.entry("ManagedVolume.files", "1.2"));

  private RequestFields() {}

  /** The added fields that have a value in this request, with their releases. */
  public static SortedMap<String, String> usedBy(Object request) {
    SortedMap<String, String> used = new TreeMap<>();
    if (request instanceof Optional<?> optional) {
      optional.ifPresent(value -> used.putAll(usedBy(value)));
    } else if (request instanceof Collection<?> elements) {
      elements.forEach(value -> used.putAll(usedBy(value)));
    } else if (request instanceof Record fields) {
      for (RecordComponent field : request.getClass().getRecordComponents()) {
        Object value = ApiJson.get(field.getAccessor(), fields);
        if (value != null
            && !List.of(false, Optional.empty(), Optional.of(false), List.of(), Map.of())
                .contains(value)) {
          Optional.ofNullable(ADDED.get(request.getClass().getSimpleName() + "." + field.getName()))
              .ifPresent(release -> used.put(field.getName(), release));
          used.putAll(usedBy(value));
        }
      }
    }
    return used;
  }

  /** The error if the node that receives the request, or its leader, would ignore such a field. */
  public static Optional<ApiError> unknownTo(
      NodeName receiver, ClusterStatus status, Map<String, String> used) {
    for (NodeName node : List.of(receiver, status.answeredBy())) {
      Optional<String> version = status.node(node).flatMap(NodeStatus::version);
      for (Map.Entry<String, String> field : used.entrySet()) {
        if (Versions.ORDER.compare(version.orElse("0"), field.getValue()) < 0) {
          return Optional.of(
              ApiError.of(
                  RequestError.UPGRADE_REQUIRED,
                  "the daemon on %s is older than version %s, and would ignore a part of this request ('%s'); nothing was changed"
                      .formatted(node, field.getValue(), field.getKey()),
                  Fix.hactl("upgrade"),
                  Fix.advice("repeat the command without the new option")));
        }
      }
    }
    return Optional.empty();
  }
}

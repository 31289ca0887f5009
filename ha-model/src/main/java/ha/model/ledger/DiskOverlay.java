package ha.model.ledger;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * A VM's disk that lacks the newest writes, because an external snapshot or a block copy has
 * redirected them. It is stored in a lasting node attribute, so it survives the loss of that node.
 *
 * @param uuid of the VM; a later VM may get the same name and device
 * @param disk the file or device in the VM's definition
 * @param overlay the file or device that has the newest writes
 */
public record DiskOverlay(NodeName node, String uuid, String disk, String overlay) {
  private static final String PREFIX = "#overlays/";

  /** The name of the attribute, without the prefix of {@link LastingAttributes}. */
  public static String attribute(ResourceId vm) {
    return PREFIX + vm.base();
  }

  /** The overlays that any node has reported for the VM. */
  public static List<DiskOverlay> of(ClusterRecord record, ResourceId vm) {
    String name = LastingAttributes.named(attribute(vm));
    List<DiskOverlay> all = new ArrayList<>();
    record
        .attributes()
        .forEach((node, attributes) -> {
          String value = attributes.get(name);
          if (value != null) {
            all.addAll(parse(value));
          }
        });
    return all;
  }

  /** The resources that have overlays, including removed and renamed ones. */
  public static List<ResourceId> resources(ClusterRecord record) {
    String prefix = LastingAttributes.named(PREFIX);
    return record.attributes().values().stream()
        .flatMap(attributes -> attributes.keySet().stream())
        .filter(name -> name.startsWith(prefix))
        .map(name -> new ResourceId(name.substring(prefix.length())))
        .distinct()
        .toList();
  }

  /** The value of the attribute. */
  public static String encode(List<DiskOverlay> overlays) {
    return Json.text(new OverlayList(overlays));
  }

  private record OverlayList(List<DiskOverlay> overlays) {}

  private static List<DiskOverlay> parse(String value) {
    try {
      return Json.read(value, OverlayList.class).overlays();
    } catch (IllegalArgumentException e) {
      return List.of(); // An OCF script can set any attribute.
    }
  }

  public String text() {
    return "the disk %s lacks the writes that went to %s on %s".formatted(disk, overlay, node);
  }
}

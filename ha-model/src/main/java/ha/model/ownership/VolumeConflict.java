package ha.model.ownership;

import ha.model.ResourceId;
import java.util.Optional;

/**
 * A resource that names a device which is not its own volume.
 *
 * @param expected the volume that the resource was configured for, if that is known
 * @param actual the managed volume that has the device now; a later one if the names are equal
 */
public record VolumeConflict(
    ResourceId resource, String device, Optional<String> expected, Optional<ResourceId> actual) {
  /** Starts the name of the constraint that keeps the resource from starting. */
  public static final String CONSTRAINT = "wrong-volume/";

  public String text() {
    String uses = resource + " uses " + device + ", which ";
    if (actual.isEmpty()) {
      return uses + "is not the device of its volume " + expected.orElse("");
    }
    if (!device.startsWith("/dev/drbd")) {
      return uses
          + "is the backing device of the volume "
          + actual.get()
          + ", so its writes would bypass DRBD";
    }
    return uses
        + "belongs to the volume "
        + actual.get()
        + expected
            .map(name ->
                name.equals(actual.get().value())
                    ? ", but was created on a deleted volume of the same name"
                    : ", but its own volume is " + name)
            .orElse(" of another resource");
  }
}

package ha.vm;

import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.job.ReplicaMove;
import ha.model.vm.FirmwareVolume;
import ha.model.vm.VmSizes;
import java.util.Optional;

/** One difference between the configuration of a VM and the VM that exists. */
public sealed interface VmChange {
  String text();

  record VmCreation() implements VmChange {
    @Override
    public String text() {
      return "create the VM";
    }
  }

  /** The VM gets the record that a removed VM has left with the volume. */
  record VmReuse(ResourceId volume) implements VmChange {
    @Override
    public String text() {
      return "use the disks of the removed VM in the volume " + volume + ", with their data";
    }
  }

  /** {@code number} is the disk's place in the VM's DRBD resource. */
  record DiskCreation(String disk, int number, Optional<Long> bytes, Optional<String> image)
      implements VmChange {
    @Override
    public String text() {
      return "create the disk "
          + disk
          + bytes.map(size -> " (" + Sizes.rounded(size) + ")").orElse("")
          + image.map(" from "::concat).orElse("");
    }
  }

  record FirmwareCreation(FirmwareVolume firmware, int number) implements VmChange {
    @Override
    public String text() {
      return "create " + firmware.text();
    }
  }

  record DiskAttachment(String disk, int number) implements VmChange {
    @Override
    public String text() {
      return "attach the existing disk " + disk + " with its data";
    }
  }

  record DiskGrowth(String disk, int number, long bytes) implements VmChange {
    @Override
    public String text() {
      return "grow the disk " + disk + " to " + Sizes.rounded(bytes);
    }
  }

  /** The configured size is smaller than the disk, as in a file from before its growth. */
  record SizeKept(String disk, long bytes) implements VmChange {
    @Override
    public String text() {
      return "the disk '%s' cannot shrink, and keeps its size of %s"
          .formatted(disk, VmSizes.text(bytes));
    }
  }

  record DiskDetachment(String disk) implements VmChange {
    @Override
    public String text() {
      return "detach the disk " + disk + ", and keep its data";
    }
  }

  /** The bridge is absent if the interface is removed. */
  record NetworkChange(String network, Optional<String> bridge) implements VmChange {
    @Override
    public String text() {
      return bridge
          .map(name -> "connect the network " + network + " to " + name)
          .orElse("remove the network " + network);
    }
  }

  /** The ISO is absent if the CD is ejected. */
  record CdChange(Optional<String> iso) implements VmChange {
    @Override
    public String text() {
      return iso.map("insert the CD "::concat).orElse("eject the CD");
    }
  }

  record ServerChange(ReplicaMove move) implements VmChange {
    @Override
    public String text() {
      return (move.from().isPresent() ? "move the replica " : "copy the only replica ")
          + move.text();
    }
  }

  record SettingChange(String key) implements VmChange {
    @Override
    public String text() {
      return "change '" + key + "' at the next start";
    }
  }

  record IneffectiveChange(String key) implements VmChange {
    @Override
    public String text() {
      return "'" + key + "' has no effect, because it applies only to a new VM or disk";
    }
  }
}

package ha.cli.command.vm;

import ha.api.job.VolumeRequest.StorageTarget;
import ha.model.ResourceId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that makes the disks of a new VM files. */
final class FileSystemOption {
  @Option(
      names = "--file-system",
      paramLabel = "NAME",
      description =
          "Store the disks as raw files on this OCFS2 volume, or on the OCFS2 or GFS2 file system"
              + " that this resource mounts.")
  private @Nullable ResourceId name;

  StorageTarget addedTo(StorageTarget target) {
    return target.on(Optional.ofNullable(name));
  }
}

package ha.vm.image;

import ha.api.job.HostInventory;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.vm.DiskImage;
import ha.model.vm.LibraryImage;
import ha.storage.host.StorageTools;
import ha.vm.OvaArchive;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks that a file can be added to the image library. It changes nothing. */
public record ImageInspector(StorageTools tools, NodeName node) {

  /** The identifier in the first volume descriptor, after 16 sectors and one byte. */
  private static final long ISO_IDENTIFIER_OFFSET = 16 * 2048 + 1;

  /** Those of ISO 9660 and of UDF. */
  private static final List<String> ISO_IDENTIFIERS = List.of("CD001", "BEA01");

  public HostInventory.LibraryFacts facts(VolumeRequest.ImageRequest request, ImageFiles files)
      throws IOException, InterruptedException {
    Optional<VmHost.InspectedImage> file = Optional.empty();
    if (request instanceof VolumeRequest.AddImage add
        && add.node().equals(node)
        && LibraryImage.isName(add.name())
        && add.path().filter(path -> path.startsWith("/")).isPresent()) {
      file = Optional.of(inspect(Path.of(add.path().get()), add.name(), ImageTools.PREVIEW_LIMIT));
    }
    return new HostInventory.LibraryFacts(files.freeBytes(), file);
  }

  /** Reports the file's size, not the virtual disk's. {@code name} determines the format. */
  VmHost.InspectedImage inspect(Path file, String name) throws IOException, InterruptedException {
    return inspect(file, name, ImageTools.NO_LIMIT);
  }

  private VmHost.InspectedImage inspect(Path file, String name, Duration limit)
      throws IOException, InterruptedException {
    if (!Files.isRegularFile(file)) {
      return unusable(Files.exists(file) ? "it is not a regular file" : "it does not exist");
    }
    long bytes = Files.size(file);
    Optional<DiskImage.ImageFormat> format = DiskImage.ImageFormat.named(LibraryImage.format(name));
    if (format.isEmpty()) {
      return inspectIso(file);
    }
    if (!tools.host().hasProgram("qemu-img")) {
      return unusable("it cannot be checked without the package qemu-utils");
    }
    VmHost.InspectedImage disk =
        new ImageTools(tools, new DiskImage(node, file.toString(), format.get())).inspect(limit);
    return new VmHost.InspectedImage(bytes, disk.obstacle(), disk.warning());
  }

  private static VmHost.InspectedImage inspectIso(Path file) throws IOException {
    ByteBuffer identifier = ByteBuffer.allocate(5);
    try (FileChannel channel = FileChannel.open(file)) {
      channel.read(identifier, ISO_IDENTIFIER_OFFSET);
      if (!ISO_IDENTIFIERS.contains(new String(identifier.array(), StandardCharsets.ISO_8859_1))) {
        return unusable("it is not an ISO 9660 or UDF image");
      }
      ImageCompleteness.checkIso(OvaArchive.ArchiveReader.of(channel, 0), channel.size());
      return new VmHost.InspectedImage(channel.size(), Optional.empty());
    } catch (IncompleteImageException e) {
      return unusable(e.getMessage());
    }
  }

  private static VmHost.InspectedImage unusable(String reason) {
    return new VmHost.InspectedImage(0, Optional.of(reason));
  }
}

package ha.vm;

import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.vm.DiskImage;
import ha.model.vm.PlannedVm;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * The files from which the daemon reads an OVA's disks. QEMU cannot read gzip, so those are
 * unpacked.
 */
public final class OvaFiles {
  private final Path ova;
  private final NodeName node;
  private final Path directory;
  private final Map<String, Path> unpacked = new TreeMap<>();

  /** {@code directory} receives the unpacked disks. */
  public OvaFiles(Path ova, NodeName node, Path directory) {
    this.ova = ova.toAbsolutePath().normalize();
    this.node = node;
    this.directory = directory;
  }

  public void unpack(OvaArchive archive, OvaVm vm, Consumer<String> announce)
      throws IOException, InvalidVmException, InterruptedException {
    for (OvaVm.OvaDisk disk : vm.disks()) {
      if (disk instanceof OvaVm.OvaImage image
          && image.gzip()
          && !unpacked.containsKey(image.member())) {
        Path file = Files.createTempFile(directory, "unpacked-", "." + image.format().text());
        unpacked.put(image.member(), file);
        announce.accept("Unpacking " + image.member() + " to " + file);
        try (InputStream packed = Files.newInputStream(ova)) {
          packed.skipNBytes(archive.member(image.member()).offset());
          SparseFiles.write(new GZIPInputStream(packed, 1 << 16), file, _ -> {});
        } catch (ZipException | EOFException e) {
          throw new InvalidVmException(
              "it has damaged or truncated gzip data in " + image.member());
        }
      }
    }
  }

  DiskImage of(OvaVm.OvaImage image) {
    return new DiskImage(
        node,
        unpacked.getOrDefault(image.member(), ova).toString(),
        image.format(),
        Optional.of(image.member()).filter(_ -> !image.gzip()));
  }

  public List<Path> unpacked() {
    return List.copyOf(unpacked.values());
  }

  /** Whether an active job reads this file, or a file in this directory. */
  public static boolean isInUse(Path path, List<Job> jobs) {
    return jobs.stream().anyMatch(job -> job.state().isActive() && reads(job, path));
  }

  public static boolean reads(Job job, Path path) {
    return Stream.concat(
            job.plan().vm().flatMap(PlannedVm::image).stream(),
            job.plan().steps().stream().flatMap(step -> step.image().stream()))
        .anyMatch(image -> (image.path() + "/").startsWith(path + "/"));
  }
}

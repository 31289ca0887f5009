package ha.cli.command.vm;

import ha.api.Endpoints;
import ha.cli.Session;
import ha.model.NodeName;
import ha.model.vm.DiskImage;
import ha.vm.InvalidVmException;
import ha.vm.OvaArchive;
import ha.vm.OvaVm;
import ha.vm.SparseFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * The files from which the daemon reads an OVA's disks. QEMU cannot read gzip, so those are
 * unpacked.
 */
final class OvaFiles {
  private final Path ova;
  private final NodeName node;
  private final Map<String, Path> unpacked = new TreeMap<>();

  OvaFiles(Path ova, NodeName node) {
    this.ova = ova.toAbsolutePath().normalize();
    this.node = node;
  }

  void unpack(OvaArchive archive, OvaVm vm, Consumer<String> announce)
      throws IOException, InvalidVmException, InterruptedException {
    for (OvaVm.OvaDisk disk : vm.disks()) {
      if (disk instanceof OvaVm.OvaImage image
          && image.gzip()
          && !unpacked.containsKey(image.member())) {
        Path file =
            Files.createTempFile(ova.resolveSibling(""), "unpacked-", "." + image.format().text());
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

  /** Returns the files that remain, usually because a job still reads them. */
  List<Path> deleteUnused(Session session) {
    List<Path> remaining = new ArrayList<>(unpacked.values());
    remaining.removeIf(file -> !isRead(file, session) && file.toFile().delete());
    return remaining;
  }

  private static boolean isRead(Path file, Session session) {
    return session
        .attempt(Endpoints.JOBS)
        .done()
        .map(all ->
            all.jobs().stream()
                .filter(job -> job.state().isActive())
                .flatMap(job -> job.plan().steps().stream())
                .flatMap(step -> step.image().stream())
                .anyMatch(image -> image.path().equals(file.toString())))
        .orElse(true);
  }
}

package ha.vm.image;

import ha.api.job.VmHost.InspectedImage;
import ha.model.json.Json;
import ha.model.vm.DiskImage;
import ha.storage.host.OpenDevices;
import ha.storage.host.StorageTools;
import ha.storage.host.StorageTools.StorageTask;
import ha.vm.InvalidVmException;
import ha.vm.OvaArchive;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Inspects and copies a disk image with {@code qemu-img}. */
public record ImageTools(StorageTools tools, DiskImage image) {
  /** A request has a time limit, but the tables of a huge image can take minutes to read. */
  static final Duration PREVIEW_LIMIT = Duration.ofSeconds(2);

  static final Duration NO_LIMIT = ChronoUnit.FOREVER.getDuration();

  private static final Duration INFO_TIMEOUT = Duration.ofMinutes(5);
  private static final long CHUNK_BYTES = 256L << 20;
  private static final Duration CHUNK_TIMEOUT = Duration.ofMinutes(30);

  /** The other kinds of VMDK consist of a text file that can name any file of the host. */
  private static final Set<String> SINGLE_FILE_VMDK = Set.of("monolithicSparse", "streamOptimized");

  private static final String UNPACK = ". Unpack it first";

  /** The first bytes of files that are mistaken for raw images, in hexadecimal. */
  private static final Map<String, String> SIGNATURES =
      Map.ofEntries(
          Map.entry("514649fb", "a qcow2 image. Set the format to qcow2"),
          Map.entry("4b444d56", "a VMDK image. Set the format to vmdk"),
          Map.entry("7668647866696c65", "a VHDX image. Set the format to vhdx"),
          Map.entry("636f6e6563746978", "a VHD image. Set the format to vhd"),
          Map.entry("3c3c3c20", "a VDI image. Set the format to vdi"),
          Map.entry("564d4100", "a Proxmox backup. Unpack it with vma extract"),
          Map.entry("23204469736b2044", "a VMDK descriptor. Use the file NAME-flat.vmdk"),
          Map.entry("1f8b08", "a gzip file" + UNPACK),
          Map.entry("fd377a585a", "an xz file" + UNPACK),
          Map.entry("425a68", "a bzip2 file" + UNPACK),
          Map.entry("28b52ffd", "a zstd file" + UNPACK),
          Map.entry("504b0304", "a ZIP archive" + UNPACK));

  public InspectedImage inspect() throws InterruptedException {
    return inspect(PREVIEW_LIMIT);
  }

  /**
   * An image that refers to another file could copy the host's secrets into the guest.
   *
   * @param limit the time for reading the image's tables; {@link #copyAll} reads all of them
   */
  public InspectedImage inspect(Duration limit) throws InterruptedException {
    try {
      if (!tools.succeeds("test", "-e", image.path())) {
        return new InspectedImage(0, Optional.of("it does not exist"));
      }
      if (isOpenLogicalVolume() || isWritableByQemu()) {
        return new InspectedImage(0, Optional.of("it is in use, for example by a running VM"));
      }
      if (isUsedBlockDevice()) {
        return new InspectedImage(
            0, Optional.of("it is mounted, or in use by a VM or another program"));
      }
      String source = image.member().isPresent() ? json(source()) : image.path();
      Optional<String> missing = missingData(limit);
      if (missing.isPresent()) {
        return new InspectedImage(0, missing);
      }
      Map<?, ?> info =
          StorageTools.json(
              new ImageSandbox(tools, image.path())
                  .run(
                      INFO_TIMEOUT,
                      Optional.empty(),
                      List.of(
                          "qemu-img",
                          "info",
                          "--output=json",
                          "-f",
                          image.format().driver(),
                          source)),
              Map.class);
      long bytes = info.get("virtual-size") instanceof Number size ? size.longValue() : 0;
      return new InspectedImage(
          bytes, bytes == 0 ? Optional.of("it is empty") : obstacle(info), formatWarning());
    } catch (IOException e) {
      return new InspectedImage(0, Optional.of("it cannot be read: " + e.getMessage()));
    }
  }

  /** Also finds out which firmware the disk needs. */
  public InspectedImage inspectForVm() throws IOException, InterruptedException {
    InspectedImage found = inspect();
    if (found.obstacle().isPresent() || found.bytes() < PartitionTable.BYTES) {
      return found;
    }
    Path start = Files.createTempFile("ha-image-", ".raw");
    try {
      Files.write(start, new byte[PartitionTable.BYTES]);
      copy(new CopyTarget(start.toString(), true), 0, PartitionTable.BYTES);
      try (FileChannel file = FileChannel.open(start)) {
        return new InspectedImage(
            found.bytes(),
            found.obstacle(),
            found.warning(),
            PartitionTable.read(OvaArchive.ArchiveReader.of(file, 0)).onlyFirmware());
      }
    } catch (IOException e) {
      return new InspectedImage(0, Optional.of("it cannot be read: " + e.getMessage()));
    } finally {
      Files.delete(start);
    }
  }

  private Optional<String> missingData(Duration limit) throws IOException, InterruptedException {
    Path path = Path.of(image.path());
    if (image.format() == DiskImage.ImageFormat.RAW) {
      return Optional.empty();
    } else if (!Files.isRegularFile(path) && !tools.succeeds("test", "-b", image.path())) {
      throw new IOException("an image must be a regular file or a block device");
    }
    long startNanos = System.nanoTime();
    try (FileChannel file = FileChannel.open(path)) {
      OvaArchive.OvaMember part =
          image.member().isPresent() ? member() : new OvaArchive.OvaMember(0, file.size());
      ImageCompleteness.checkDisk(
          image.format(),
          OvaArchive.ArchiveReader.of(file, part.offset()),
          part.bytes(),
          () -> Duration.ofNanos(System.nanoTime() - startNanos).compareTo(limit) >= 0);
      return Optional.empty();
    } catch (IncompleteImageException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Only a warning, because a guest can write any bytes to the start of its raw disk. */
  private Optional<String> formatWarning() throws IOException, InterruptedException {
    if (image.format() != DiskImage.ImageFormat.RAW || image.member().isPresent()) {
      return Optional.empty();
    }
    String head = tools.query("od", "-An", "-tx1", "-N8", "--", image.path()).replaceAll("\\s", "");
    return SIGNATURES.entrySet().stream()
        .filter(signature -> head.startsWith(signature.getKey()))
        .findFirst()
        .map(signature ->
            "%s is used as a raw image, but starts like %s, or the VM may not boot."
                .formatted(image.path(), signature.getValue()));
  }

  /**
   * QEMU locks byte 100 of an image that it reads, and byte 101 of one that it may write. qemu-img
   * ignores these locks if the image is raw.
   */
  private boolean isWritableByQemu() throws IOException, InterruptedException {
    String[] stat =
        tools.query("stat", "-L", "-c", "%d %i", "--", image.path()).strip().split(" ", 2);
    long device = Long.parseLong(stat[0]);
    long major = (device >> 8) & 0xfff;
    long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
    Pattern lock =
        Pattern.compile(" %02x:%02x:%s 10[01] 10[1-9]$".formatted(major, minor, stat[1]));
    return tools.host().read("/proc/locks").orElse("").lines().anyMatch(lock.asPredicate());
  }

  /** Xen and mounts take no file locks. */
  private boolean isOpenLogicalVolume() throws IOException, InterruptedException {
    String[] query = {"dmsetup", "info", "--columns", "--noheadings", "-o", "open", image.path()};
    return tools.succeeds("test", "-b", image.path())
        && tools.succeeds(query)
        && !tools.query(query).strip().equals("0");
  }

  /** The listing includes the partitions of a disk, and the devices that are stacked on it. */
  private boolean isUsedBlockDevice() throws IOException, InterruptedException {
    if (!tools.succeeds("test", "-b", image.path())) {
      return false;
    }
    List<String[]> devices =
        tools
            .query("lsblk", "--raw", "--noheadings", "--output=KNAME,MOUNTPOINT", image.path())
            .lines()
            .map(line -> line.strip().split(" ", 2))
            .toList();
    List<Integer> minors =
        devices.stream()
            .map(columns -> columns[0])
            .filter(name -> name.matches("drbd\\d{1,7}"))
            .map(name -> Integer.valueOf(name.substring("drbd".length())))
            .toList();
    return devices.stream().anyMatch(columns -> columns.length > 1)
        || !new OpenDevices(tools.host()).among(minors).isEmpty();
  }

  /** Changes when the file is written or replaced. */
  public String version() throws IOException, InterruptedException {
    return tools.query("stat", "-L", "-c", "%i %s %y", "--", image.path());
  }

  private Optional<String> obstacle(Map<?, ?> info) throws IOException, InterruptedException {
    Map<?, ?> data = map(map(info.get("format-specific")).get("data"));
    if (info.containsKey("backing-filename")) {
      return Optional.of("it depends on the backing file " + info.get("backing-filename"));
    } else if (data.containsKey("data-file")) {
      return Optional.of("it depends on the data file " + data.get("data-file"));
    } else if (info.get("encrypted") instanceof Boolean encrypted && encrypted) {
      return Optional.of("it is encrypted");
    } else if (image.format() == DiskImage.ImageFormat.VMDK && !isSingleFile(data)) {
      return Optional.of("it is a VMDK that refers to other files");
    }
    return Optional.empty();
  }

  /** The type is only a claim, so the extents are checked too. */
  private boolean isSingleFile(Map<?, ?> vmdk) throws IOException, InterruptedException {
    if (!SINGLE_FILE_VMDK.contains(String.valueOf(vmdk.get("create-type")))
        || !(vmdk.get("extents") instanceof List<?> extents)) {
      return false;
    }
    for (Object extent : extents) {
      if (!isContainer(String.valueOf(map(extent).get("filename")))) {
        return false;
      }
    }
    return true;
  }

  /** QEMU names a part of a file in JSON, with the keys in its own order. */
  private boolean isContainer(String name) throws IOException, InterruptedException {
    return image.member().isEmpty()
        ? name.equals(image.path())
        : name.startsWith("json:{")
            && StorageTools.json(name, Map.class)
                .equals(StorageTools.json(json(container()), Map.class));
  }

  private static Map<?, ?> map(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? map : Map.of();
  }

  /** Fails unless the image is complete, and still has this {@link #version} at the end. */
  public void copyAll(
      CopyTarget target, long bytes, String version, IntConsumer percent, StorageTask afterChunk)
      throws IOException, InterruptedException {
    Optional<String> missing = missingData(NO_LIMIT);
    if (missing.isPresent()) {
      throw new IOException("the image cannot be used, because " + missing.get());
    }
    for (long offset = 0; offset < bytes; offset += CHUNK_BYTES) {
      percent.accept((int) (100 * offset / bytes));
      copy(target, offset, Math.min(CHUNK_BYTES, bytes - offset));
      afterChunk.run();
    }
    if (!version().equals(version)) {
      throw new IOException(
          "the image has changed while it was copied; stop what writes to it, and repeat the"
              + " command");
    }
  }

  /**
   * With {@code -S0}, holes are written as zeros, and no block is discarded. qemu-img flushes at
   * its end.
   */
  public void copy(CopyTarget target, long offset, long length)
      throws IOException, InterruptedException {
    var _ =
        new ImageSandbox(tools, image.path())
            .run(
                length > PartitionTable.BYTES ? CHUNK_TIMEOUT : INFO_TIMEOUT,
                Optional.of(target.path()),
                List.of(
                    "qemu-img",
                    "convert",
                    "-n",
                    target.blank() ? "--target-is-zero" : "-S0",
                    "-t",
                    "writeback",
                    "-f",
                    "raw",
                    "-O",
                    "raw",
                    json(slice(source(), offset, length)),
                    json(slice(file(target.path()), offset, length))));
  }

  private Map<String, Object> file(String path) throws InterruptedException {
    boolean device = tools.succeeds("test", "-b", path);
    return Map.of("driver", device ? "host_device" : "file", "filename", path);
  }

  private Map<String, Object> source() throws IOException, InterruptedException {
    return Map.of("driver", image.format().driver(), "file", container());
  }

  /** The file, or the part of an OVA that has the image. The OVA is not unpacked. */
  private Map<String, Object> container() throws IOException, InterruptedException {
    if (image.member().isEmpty()) {
      return file(image.path());
    }
    OvaArchive.OvaMember member = member();
    // QEMU needs whole sectors, and tar pads each file to such a size.
    return slice(file(image.path()), member.offset(), Math.ceilDiv(member.bytes(), 512) * 512);
  }

  private OvaArchive.OvaMember member() throws IOException {
    if (!Files.isRegularFile(Path.of(image.path()))) {
      throw new IOException("an OVA must be a regular file");
    }
    try (FileChannel ova = FileChannel.open(Path.of(image.path()))) {
      return OvaArchive.open(ova).member(image.member().orElseThrow());
    } catch (InvalidVmException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Map<String, Object> slice(Map<String, Object> of, long offset, long length) {
    return new TreeMap<>(Map.of("driver", "raw", "offset", offset, "size", length, "file", of));
  }

  private static String json(Map<String, Object> node) {
    return "json:" + Json.text(node);
  }
}

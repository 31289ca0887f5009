package ha.vm.usage;

import ha.api.UsageMessages.MeasuredLoad;
import ha.api.UsageMessages.UsagePeriod;
import ha.api.UsageMessages.UsagePoint;
import ha.model.ResourceId;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One file of a fixed size for the server, and one for each VM. A file has a ring of slots for each
 * {@link UsagePeriod}. Each slot names its interval, so old slots, holes and wrong clocks need no
 * special handling.
 */
record UsageFiles(Path directory) {
  private static final String VM = "vm-";

  /** The interval's start, the number of samples and six floats. No slot crosses a sector. */
  private static final int SLOT_BYTES = 64;

  void add(Optional<ResourceId> vm, Instant at, MeasuredLoad load) throws IOException {
    if (!Files.exists(file(vm))) {
      PrivateFiles.makeDirectory(directory);
      PrivateFiles.replace(file(vm), "");
    }
    try (FileChannel file =
        FileChannel.open(file(vm), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      for (UsagePeriod period : UsagePeriod.values()) {
        UsagePoint sample = new UsagePoint(start(period, at), 1, load);
        UsagePoint sum = slot(file, period, sample.at()).map(sample::plus).orElse(sample);
        ByteBuffer slot =
            ByteBuffer.allocate(SLOT_BYTES)
                .putLong(sum.at().getEpochSecond())
                .putInt(sum.samples());
        sum.load().values().forEach(value -> slot.putFloat(value.orElse(Double.NaN).floatValue()));
        file.write(slot.clear(), offset(period, sum.at()));
      }
    }
  }

  List<UsagePoint> read(Optional<ResourceId> vm, UsagePeriod period, Instant now)
      throws IOException {
    List<UsagePoint> points = new ArrayList<>();
    try (FileChannel file = FileChannel.open(file(vm))) {
      for (int age = period.points - 1; age >= 0; age--) {
        slot(file, period, start(period, now).minus(period.step.multipliedBy(age)))
            .ifPresent(points::add);
      }
      return List.copyOf(points);
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** Converts the files of version 1.1.0, and those of VMs that have become typed. */
  void moveToIds(GraphKeys keys) throws IOException {
    for (ResourceId name : keys.byName().keySet()) {
      Path old = file(Optional.of(name));
      Path next = file(Optional.of(keys.key(name)));
      if (Files.exists(old) && !Files.exists(next)) {
        Files.move(old, next, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  void keepOnly(List<ResourceId> vms) throws IOException {
    List<Path> kept = vms.stream().map(vm -> file(Optional.of(vm))).toList();
    for (Path file : OptionalFiles.entries(directory, VM + "*")) {
      if (!kept.contains(file)) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static Optional<UsagePoint> slot(FileChannel file, UsagePeriod period, Instant start)
      throws IOException {
    ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
    if (file.read(slot, offset(period, start)) < SLOT_BYTES
        || slot.flip().getLong() != start.getEpochSecond()) {
      return Optional.empty();
    }
    int samples = Math.max(1, slot.getInt());
    FloatBuffer values = slot.asFloatBuffer();
    return Optional.of(
        new UsagePoint(
            start,
            samples,
            MeasuredLoad.of(
                index -> Optional.of((double) values.get(index)).filter(Double::isFinite))));
  }

  private static Instant start(UsagePeriod period, Instant at) {
    return Instant.ofEpochSecond(
        at.getEpochSecond() - Math.floorMod(at.getEpochSecond(), period.step.toSeconds()));
  }

  private static long offset(UsagePeriod period, Instant start) {
    long before =
        Stream.of(UsagePeriod.values())
            .takeWhile(one -> one != period)
            .mapToLong(one -> one.points)
            .sum();
    return SLOT_BYTES
        * (before + Math.floorMod(start.getEpochSecond() / period.step.toSeconds(), period.points));
  }

  private Path file(Optional<ResourceId> vm) {
    return directory.resolve(
        vm.map(name -> VM + URLEncoder.encode(name.value(), StandardCharsets.UTF_8))
            .orElse("server"));
  }
}

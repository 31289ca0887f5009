package ha.vm.image;

import ha.api.job.VmHost;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.NodeName;
import ha.model.Sha256;
import ha.model.job.ImageDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.system.PrivateFiles;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the steps of a job with an {@link ImageDetail} on one node. */
final class ImageStepRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ImageStepRunner.class);

  /** Progress and free space are checked after each chunk. */
  private static final int CHUNK_MIB = 256;

  private static final Duration CHUNK_TIMEOUT = Duration.ofMinutes(30);

  static final NodeHandlers<ImageStepRunner> HANDLERS =
      new NodeHandlers<ImageStepRunner>(ImageStepRunner::new)
          .reporting(
              JobAction.STORE_IMAGE, s -> JobResult.of(new ImageDetail.ImageStored(s.store())))
          .on(JobAction.FETCH_IMAGE, ImageStepRunner::fetch)
          .on(JobAction.PUBLISH_IMAGE, ImageStepRunner::publish)
          .on(JobAction.DELETE_IMAGE, s -> s.files.delete(s.image.name()))
          .on(JobAction.DISCARD_IMAGE, ImageStepRunner::discard);

  private final StorageTools tools;
  private final ImageFiles files;
  private final NodeName self;
  private final Job job;
  private final ImageDetail image;
  private final IntConsumer listener;
  private int percent;

  private ImageStepRunner(NodeStep run) {
    tools = new StorageTools(run.service(StorageHost.class));
    files = run.service(ImageFiles.class);
    self = run.self();
    job = run.job();
    image = run.detail(ImageDetail.class);
    listener = run.progress();
  }

  /** Checks the copy, because the original may have been replaced since the job was planned. */
  private String store() throws IOException, InterruptedException {
    Path stored = files.incoming(image.fileId());
    if (image.path().isPresent()) {
      copy(Path.of(image.path().get()));
    }
    VmHost.InspectedImage found = new ImageInspector(tools, self).inspect(stored, image.name());
    if (found.obstacle().isPresent() || found.bytes() != image.bytes()) {
      throw new IOException(
          "the file cannot be added as %s, because %s"
              .formatted(image.name(), found.obstacle().orElse("its size has changed")));
    }
    String checksum = checksum(stored);
    if (!image.sha256().orElse(checksum).equals(checksum)) {
      throw new IOException(
          "the file has the SHA-256 checksum %s instead of %s; download it again"
              .formatted(checksum, image.sha256().orElseThrow()));
    }
    return checksum;
  }

  private void copy(Path original) throws IOException {
    FileTime modified = Files.getLastModifiedTime(original);
    try (FileChannel source = FileChannel.open(original);
        ImageFiles.IncomingFile target = files.create(image.fileId(), image.bytes())) {
      ByteBuffer buffer = ByteBuffer.allocate(ImageFiles.BUFFER_BYTES);
      while (target.written() <= image.bytes() && source.read(buffer.clear()) >= 0) {
        target.write(buffer.flip());
        report(0, 50, target.written());
      }
      if (target.written() != image.bytes()
          || !Files.getLastModifiedTime(original).equals(modified)) {
        throw new IOException(
            original
                + " has changed while it was copied; wait until it is complete, and try again");
      }
      target.complete();
    }
  }

  private void fetch() throws IOException, InterruptedException {
    String expected = image.checksum(job.result());
    Path existing = files.file(image.name());
    if (!image.adds() && Files.exists(existing) && checksum(existing).equals(expected)) {
      files.discard(image.fileId());
      return;
    }
    if (image.addresses().isEmpty()) {
      throw new IOException(existing + " has the wrong checksum, and no online node has a copy");
    }
    try (ImageFiles.IncomingFile target = files.create(image.fileId(), image.bytes())) {
      for (long mib = 0; mib << 20 < image.bytes(); mib += CHUNK_MIB) {
        files.requireSpace(image.bytes() - (mib << 20));
        report(0, 50, mib << 20);
        appendChunk(mib);
      }
      if (!checksum(files.incoming(image.fileId())).equals(expected)) {
        throw new IOException(
            "the copy of %s from %s has the wrong checksum; remove the image, and add it again"
                .formatted(image.name(), peer()));
      }
      target.complete();
    }
  }

  /** The remote shell gets only an image's name or a file ID, which need no quoting. */
  private void appendChunk(long firstMib) throws IOException, InterruptedException {
    ImageFiles remote = ImageFiles.LOCAL;
    Path source = image.adds() ? remote.incoming(image.fileId()) : remote.file(image.name());
    try {
      tools.run(
          CHUNK_TIMEOUT,
          List.of(
              "bash",
              "-c",
              // ssh exits without a message if the disk is full, but cat reports that.
              "set -o pipefail; \"$@\" | cat >>\"$0\" && sync \"$0\"",
              files.incoming(image.fileId()).toString(),
              "ssh",
              "-n",
              "-oBatchMode=yes",
              "-oConnectTimeout=30",
              "-oServerAliveInterval=20",
              "root@" + image.addresses().get(peer()),
              "dd if=%s bs=1M skip=%s count=%s status=none"
                  .formatted(source, firstMib, CHUNK_MIB)));
    } catch (IOException e) {
      throw new IOException("the copy from " + peer() + " failed: " + e.getMessage(), e);
    }
  }

  private String checksum(Path file) throws IOException {
    MessageDigest digest = Sha256.digest();
    int start = percent;
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer buffer = ByteBuffer.allocate(ImageFiles.BUFFER_BYTES);
      while (channel.read(buffer.clear()) >= 0) {
        digest.update(buffer.flip());
        report(start, 100, channel.position());
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Does nothing if an earlier attempt has published the file. Replaces only an identical file. */
  private void publish() throws IOException {
    Path incoming = files.incoming(image.fileId());
    Path file = files.file(image.name());
    if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      Files.setLastModifiedTime(incoming, creationMark());
    } else if (Files.notExists(incoming)) {
      return;
    } else if (!Files.isRegularFile(file) || Files.mismatch(incoming, file) >= 0) {
      if (image.adds()) {
        throw new IOException(
            file
                + " already exists with other content; move it away, or choose another name for the"
                + " image");
      }
      // This may be a damaged copy, or a user's file on a node that was offline.
      Path kept = files.file(image.name() + ".replaced-" + image.fileId());
      PrivateFiles.moveForGood(file, kept);
      LOG.warn("{} differs from the library's image, and was renamed to {}", file, kept);
    }
    PrivateFiles.moveForGood(incoming, file);
  }

  /** Keeps a file that this job has not created, and a verified copy of a recorded image. */
  private void discard() throws IOException {
    files.discard(image.fileId());
    Path file = files.file(image.name());
    if (image.adds()
        && Files.exists(file)
        && Files.getLastModifiedTime(file).equals(creationMark())) {
      files.delete(image.name());
    }
  }

  /** The modification time that identifies a file as created by this job, also after a crash. */
  private FileTime creationMark() {
    return FileTime.fromMillis(job.started().toEpochMilli());
  }

  private void report(int from, int to, long bytes) {
    percent = from + (int) ((to - from) * Math.min(bytes, image.bytes()) / image.bytes());
    listener.accept(percent);
  }

  private NodeName peer() {
    return image.addresses().keySet().stream()
        .filter(node -> !node.equals(self))
        .findFirst()
        .orElseThrow();
  }
}

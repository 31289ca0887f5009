package ha.storage.host;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A block device of an emulated host. The data passes through a shell, so it should compress. */
record EmulatedDisk(EmulatedHost host, String device) implements DiskFile {
  @Override
  public void read(ByteBuffer target, long position) throws IOException {
    String text =
        host.must(
            "dd if=%s bs=1M iflag=direct,skip_bytes,count_bytes skip=%d count=%d 2>/dev/null | gzip -1 | base64"
                .formatted(device, position, target.remaining()));
    try (var data =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getMimeDecoder().decode(text)))) {
      target.put(data.readAllBytes());
    }
    if (target.hasRemaining()) {
      throw new IOException("Input/output error");
    }
  }

  @Override
  public void write(ByteBuffer source, long position) throws IOException {
    byte[] bytes = new byte[source.remaining()];
    source.get(bytes);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (var data = new GZIPOutputStream(compressed)) {
      data.write(bytes);
    }
    host.must(
        "echo %s | base64 -d | gunzip | dd of=%s bs=64k iflag=fullblock oflag=direct,seek_bytes seek=%d status=none"
            .formatted(
                Base64.getEncoder().encodeToString(compressed.toByteArray()), device, position));
  }

  @Override
  public void flush() {
    host.must("sync " + device);
  }

  @Override
  public void close() {}
}

package ha.checks.fuzz;

import ha.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** A message between daemons: a compact heartbeat, JSON, or compressed JSON. */
final class MessageTarget implements FuzzTarget {
  private static final String COMPACT_HEARTBEAT =
      "0180d0eab6b733ac02070105616c69636509074c454144494e4706e807e707fbffffff"
          + "ffffffffff010101000180cee4cd028090bcfd020103626f620b0c0205616c69636503"
          + "626f620103312e300304010d00010103626f62";

  private final HiddenMethod read =
      HiddenMethod.of("ha.daemon.runtime.messaging.MessageAdapter", "read", byte[].class);

  MessageTarget() throws ReflectiveOperationException {}

  @Override
  public List<byte[]> seeds() throws Exception {
    byte[] compact = HexFormat.of().parseHex(COMPACT_HEARTBEAT);
    byte[] json = Json.bytes(read.call(compact));
    return List.of(compact, json, compressed(json));
  }

  private static byte[] compressed(byte[] json) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(json);
    }
    return bytes.toByteArray();
  }

  @Override
  public boolean accepts(byte[] input) throws Exception {
    try {
      read.call(input);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}

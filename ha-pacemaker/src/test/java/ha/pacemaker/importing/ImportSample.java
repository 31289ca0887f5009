package ha.pacemaker.importing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import ha.pacemaker.cib.CibDocument;
import ha.pacemaker.cib.CorosyncConf;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A sample of each kind of file that can be imported, with the call that imports such a file. */
enum ImportSample {
  KEEPALIVED("keepalived.conf", "unexpected 1"),
  KEEPALIVED_SHARED("keepalived-shared.conf", "@bob unexpected 1"),
  HARESOURCES("haresources", "unexpected"),
  HA_CF("ha.cf", "unexpected 1"),
  COROSYNC("corosync.conf", "unexpected: 1"),
  CRM("crm.txt", "unexpected 1"),
  CIB("cib.xml", "<unexpected/>");

  final String file;

  /** A statement with valid syntax that no importer knows. */
  final String unknown;

  final String text;

  ImportSample(String file, String unknown) {
    this.file = file;
    this.unknown = unknown;
    try (InputStream in = requireNonNull(ImportSample.class.getResourceAsStream(file))) {
      this.text = new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Imports a file of this kind. Includes match no file. */
  Imported imported(String content) {
    return switch (this) {
      case KEEPALIVED, KEEPALIVED_SHARED ->
          KeepalivedImport.of(file, content, (_, _) -> new TreeMap<>());
      case HARESOURCES -> HeartbeatImport.of(file, content, Map.of("other", "node alice bob"));
      case HA_CF -> HeartbeatImport.of("other", "alice 192.0.2.10", Map.of(file, content));
      case COROSYNC ->
          pacemaker(
              "other", "node alice\nproperty a=b", Optional.of(CorosyncConf.read(file, content)));
      case CRM, CIB -> pacemaker(file, content, Optional.empty());
    };
  }

  private static Imported pacemaker(String file, String text, Optional<CorosyncConf> corosync) {
    CibDocument document = CibDocument.read(file, text.getBytes(UTF_8), () -> ZoneOffset.UTC);
    return PacemakerImport.of(document, corosync, Instant.EPOCH);
  }
}

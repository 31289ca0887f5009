package ha.checks.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.model.system.TextFile;
import ha.model.yaml.write.YamlWriter;
import ha.pacemaker.cib.CibDocument;
import ha.pacemaker.cib.CorosyncConf;
import ha.pacemaker.cib.FileFormat;
import ha.pacemaker.importing.HeartbeatImport;
import ha.pacemaker.importing.Imported;
import ha.pacemaker.importing.KeepalivedImport;
import ha.pacemaker.importing.PacemakerImport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * An importer, from the detection of the format to the written YAML. It may refuse a file only with
 * a message that starts with the file's name.
 *
 * @param samples the seeds, relative to the tests of ha-pacemaker
 */
record ImportTarget(Function<byte[], Imported> importer, List<String> samples)
    implements FuzzTarget {
  private static final String FILE = "input";
  private static final Path TESTS = Path.of("../../ha-pacemaker/src/test");
  private static final String SAMPLES = "resources/ha/pacemaker/importing/";

  static ImportTarget cib() {
    return new ImportTarget(
        input -> pacemaker(input, Optional.empty()),
        List.of(
            SAMPLES + "cib.xml",
            "cib/bundles.xml",
            "cib/both-halves-of-a-migration.xml",
            "cib/dates-that-cannot-be-read.xml"));
  }

  static ImportTarget crm() {
    return new ImportTarget(
        input -> pacemaker(input, Optional.empty()), List.of(SAMPLES + "crm.txt"));
  }

  static ImportTarget corosync() {
    byte[] cib = "node 1: alice\nproperty a=b".getBytes(UTF_8);
    return new ImportTarget(
        input -> pacemaker(cib, Optional.of(CorosyncConf.read(FILE, TextFile.readAny(input)))),
        List.of(SAMPLES + "corosync.conf"));
  }

  /** The input is read as both files. */
  static ImportTarget heartbeat() {
    return new ImportTarget(
        input -> {
          String text = TextFile.readAny(input);
          HeartbeatImport.of(FILE, "alice 192.0.2.1", Map.of(FILE, text));
          return HeartbeatImport.of(FILE, text, Map.of());
        },
        List.of(SAMPLES + "haresources", SAMPLES + "ha.cf"));
  }

  /** Includes never reach the file system. One name yields the input again, which is a cycle. */
  static ImportTarget keepalived() {
    return new ImportTarget(
        input -> {
          String text = TextFile.readAny(input);
          return KeepalivedImport.of(
              FILE,
              text,
              (_, name) -> new TreeMap<>(name.equals(FILE) ? Map.of(FILE, text) : Map.of()));
        },
        List.of(SAMPLES + "keepalived.conf", SAMPLES + "keepalived-shared.conf"));
  }

  private static Imported pacemaker(byte[] cib, Optional<CorosyncConf> corosync) {
    return PacemakerImport.of(
        CibDocument.read(FILE, cib, () -> ZoneOffset.UTC), corosync, Instant.EPOCH);
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    for (String sample : samples) {
      seeds.add(Files.readAllBytes(TESTS.resolve(sample)));
    }
    return seeds;
  }

  @Override
  public boolean accepts(byte[] input) {
    var _ = FileFormat.of(input);
    Imported imported;
    try {
      imported = importer.apply(input);
    } catch (IllegalArgumentException e) {
      if (String.valueOf(e.getMessage()).startsWith(FILE + ":")) {
        return false;
      }
      throw e;
    }
    return !YamlWriter.write(imported.definitions()).isEmpty();
  }
}

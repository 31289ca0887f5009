package ha.agents.drbd;

import ha.host.drbd.DrbdState;
import ha.model.system.TextFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the mounts and stacked devices that keep a DRBD device open, for error messages. */
record DeviceHolders(Path system) {
  /** The registered major device number of DRBD. */
  private static final int MAJOR = 147;

  /** A message suffix that lists the holders; empty if none was found. */
  String sentence(DrbdState state) {
    List<String> found = new ArrayList<>();
    for (DrbdState.Volume volume : state.volumes()) {
      mounts(volume.minor(), found);
      stacked(volume.minor(), found);
    }
    return found.isEmpty() ? "" : "; the device is in use: " + String.join(", ", found);
  }

  private void mounts(int minor, List<String> found) {
    try {
      for (String line : TextFile.readAny(system.resolve("proc/self/mountinfo")).lines().toList()) {
        String[] fields = line.split(" ", -1);
        if (fields.length > 4 && fields[2].equals(MAJOR + ":" + minor)) {
          found.add("mounted on " + fields[4]);
        }
      }
    } catch (IOException e) {
      found.add("possibly mounted (" + e.getMessage() + ")");
    }
  }

  private void stacked(int minor, List<String> found) {
    Path holders = system.resolve("sys/block/drbd" + minor + "/holders");
    if (!Files.isDirectory(holders)) {
      return;
    }
    try (DirectoryStream<Path> all = Files.newDirectoryStream(holders)) {
      all.forEach(h -> found.add("part of " + h.getFileName()));
    } catch (IOException e) {
      found.add("possibly part of another device (" + e.getMessage() + ")");
    }
  }
}

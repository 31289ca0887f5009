package ha.storage.host;

import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Volume records for alice and bob, and the DRBD files of the volume {@code web}. */
public final class TestVolumes {
  public static final ManagedVolume WEB = volume("web", 100);

  private TestVolumes() {}

  public static ManagedVolume volume(String name, int minor) {
    return new ManagedVolume(
        new ResourceId(name),
        "id" + minor,
        12 << 20,
        16 << 20,
        minor,
        7800 + minor,
        List.of(backing(TestLeader.ALICE, 1, name), backing(TestLeader.BOB, 2, name)),
        Optional.empty(),
        true,
        VerifyState.NONE,
        Optional.empty());
  }

  private static ManagedVolume.Backing backing(NodeName node, int number, String name) {
    return new ManagedVolume.Backing(node, "192.168.9." + number, "ha", name, Optional.empty());
  }

  static String file(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/drbd", name));
  }
}

package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host on which every LVM change fails, except the abort of a move. */
final class LvmFailuresTest implements StorageHost {
  private static final String MIRRORS =
      """
      {"lv_name":"[pvmove0]", "lv_attr":"p-C-aom---", "copy_percent":"100.00", "move_pv":"/dev/sda"},
      {"lv_name":"[pvmove1]", "lv_attr":"p-C-aom---", "copy_percent":"100.00", "move_pv":"/dev/sdb"}
      """;

  private final List<List<String>> commands = new CopyOnWriteArrayList<>();
  private volatile String volumes = "";

  /** The brackets depend on LVM's setting {@code mark_hidden_devices}. */
  @ParameterizedTest
  @ValueSource(strings = {"[pvmove1]", "pvmove1"})
  void aFailedMoveDoesNotAbortTheMoveOfAnotherVolume(String mirror) {
    volumes =
        """
        {"vg_name":"ha", "lv_name":"home", "seg_pe_ranges":"[pvmove0]:0-3"},
        {"vg_name":"ha", "lv_name":"web", "seg_pe_ranges":"%s:0-3"},
        {"vg_name":"other", "lv_name":"web", "seg_pe_ranges":"[pvmove0]:0-3"}
        """
            .formatted(mirror);
    ExtentCopy copy = new ExtentCopy(new Lvm(new StorageTools(this)), "ha");
    assertThatThrownBy(() -> copy.run("web", "/dev/sdb:0-3", "/dev/sdc"))
        .isInstanceOf(IOException.class);
    assertThat(targetsOf("--abort")).containsExactly("/dev/sdb");
  }

  @Test
  void aFailedRemovalDoesNotKeepTheOtherLeftovers() {
    volumes =
        """
        {"vg_name":"failed", "lv_name":"web", "lv_tags":"ha.volume=id100"},
        {"vg_name":"ha", "lv_name":"home", "lv_tags":""},
        {"vg_name":"ha", "lv_name":"web", "lv_tags":"ha.volume=id100"},
        {"vg_name":"ha", "lv_name":"web_grow", "lv_tags":"ha.volume=id100"}
        """;
    Lvm lvm = new Lvm(new StorageTools(this));
    ManagedVolume web = TestVolumes.WEB;
    assertThatThrownBy(() -> lvm.removeAllExcept(web, web.replicas().getFirst()))
        .hasMessageContaining("failed/web");
    assertThat(targetsOf("lvremove")).containsExactly("failed/web", "ha/web_grow");
  }

  /** Otherwise a repeated copy would skip holes in which the first attempt has left data. */
  @Test
  void aReplicaCountsAsBlankOnlyAfterItsMarkWasRemoved() throws Exception {
    Lvm lvm = new Lvm(new StorageTools(this));
    ManagedVolume web = TestVolumes.WEB;
    volumes =
        "{\"vg_name\":\"ha\", \"lv_name\":\"web\", \"lv_tags\":\"ha.volume=id100,ha.unused\"}";
    assertThat(lvm.takeBlankMark(web, web.replicas().getFirst())).isFalse();

    volumes = volumes.replace("ha.unused", "ha.unused,ha.blank");
    assertThatThrownBy(() -> lvm.takeBlankMark(web, web.replicas().getFirst()))
        .isInstanceOf(IOException.class);
    assertThat(targetsOf("--deltag")).containsExactly("ha/web");
  }

  private List<String> targetsOf(String argument) {
    return commands.stream().filter(all -> all.contains(argument)).map(List::getLast).toList();
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    List<String> arguments = command.arguments();
    commands.add(arguments);
    return switch (arguments.get(1)) {
      case "lvs" -> report("lv", arguments.contains("--all") ? MIRRORS : volumes);
      case "pvs" -> report("pv", "");
      default ->
          new CommandOutcome.Exited(arguments.contains("--abort") ? 0 : 5, "", Duration.ZERO);
    };
  }

  private static CommandOutcome report(String kind, String rows) {
    return new CommandOutcome.Exited(
        0, "{\"report\": [{\"%s\": [%s]}]}".formatted(kind, rows), Duration.ZERO);
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.empty();
  }

  @Override
  public List<String> list(String directory) {
    return List.of();
  }

  @Override
  public boolean hasProgram(String program) {
    return true;
  }

  @Override
  public String fenceHandler() {
    return "";
  }

  @Override
  public void write(String path, String text) {
    throw new AssertionError("wrote " + path);
  }

  @Override
  public void delete(String path) {
    throw new AssertionError("deleted " + path);
  }
}

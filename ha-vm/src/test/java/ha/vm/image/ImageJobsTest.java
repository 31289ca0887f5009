package ha.vm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.AgentSettings;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.Commands;
import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.ImageList;
import ha.api.job.JobMessages;
import ha.api.job.VolumeRequest;
import ha.host.domain.RunningVm;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.job.Job;
import ha.model.job.JobState;
import ha.model.vm.LibraryImage;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageHost;
import ha.vm.feature.VmFeature;
import ha.vm.host.NodeInventory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The jobs of the image library, with real files. Only the SSH connection is simulated. */
final class ImageJobsTest {

  private static final NodeName ALICE = TestLeader.ALICE;
  private static final NodeName BOB = TestLeader.BOB;
  private static final String NAME = "debian.iso";
  private static final ResourceId WEB = new ResourceId("web");

  private final TestLeader leader = new TestLeader(VmFeature.JOBS);
  private final Set<NodeName> full = new TreeSet<>();
  private final byte[] content = new byte[(1 << 20) + 77];
  private boolean writesFail;
  @TempDir private Path directory;

  @BeforeEach
  void writeAnIso() throws IOException {
    new Random(1).nextBytes(content);
    System.arraycopy("CD001".getBytes(StandardCharsets.US_ASCII), 0, content, 32769, 5);
    Files.write(source(), content);
  }

  @Test
  void copiesAnImageToBothNodesAndRemovesIt() throws Exception {
    assertThat(run(add(NAME, Optional.of(checksum().toUpperCase(Locale.ROOT)))).state())
        .isEqualTo(JobState.DONE);

    assertThat(listed().sha256()).isEqualTo(checksum());
    assertThat(listed().copies()).containsExactly(ALICE, BOB);
    assertThat(stored()).containsExactly("alice/" + NAME, "bob/" + NAME);
    assertThat(files(BOB).file(NAME)).hasBinaryContent(content);
    assertRefused(add(NAME, Optional.empty()), "already has an image named debian.iso");

    run(new VolumeRequest.RemoveImage(NAME));

    assertThat(stored()).isEmpty();
    assertThat(leader.record.images()).isEmpty();
    assertThat(source()).hasBinaryContent(content);
  }

  @Test
  void reportsADiskThatBecomesFullDuringTheCopy() throws Exception {
    writesFail = true;

    assertThat(run(add(NAME, Optional.empty())).cause()).contains("No space left on device");
    assertThat(stored()).isEmpty();
  }

  @Test
  void aNodeThatWasOffCatchesUp() throws Exception {
    leader.members.remove(BOB);
    run(add(NAME, Optional.empty()));
    assertThat(listed().missing()).containsExactly(BOB);
    leader.members.add(BOB);

    run(new VolumeRequest.SyncImage(NAME, BOB, false));

    assertThat(listed().missing()).isEmpty();
    assertThat(files(BOB).file(NAME)).hasBinaryContent(content);

    leader.members.remove(BOB);
    run(new VolumeRequest.RemoveImage(NAME));
    assertThat(library().list().images()).isEmpty();
    assertRefused(add(NAME, Optional.empty()), "is still stored on bob");
    leader.members.add(BOB);

    run(new VolumeRequest.SyncImage(NAME, BOB, true));

    assertThat(stored()).isEmpty();
    assertThat(leader.record.images()).isEmpty();
  }

  @Test
  void aDamagedFileIsNotCopied() throws Exception {
    run(add(NAME, Optional.empty()));
    Files.delete(files(BOB).file(NAME));
    submit(new VolumeRequest.SyncImage(NAME, BOB, false));
    content[5]++;
    Files.write(files(ALICE).file(NAME), content);

    assertThat(run(new VolumeRequest.SyncImage(NAME, BOB, false)).cause())
        .contains("wrong checksum");
    assertThat(listed().missing()).containsExactly(BOB);
    assertThat(stored()).containsExactly("alice/" + NAME);
  }

  @Test
  void aFileThatReappearsIsVerifiedWithoutASource() throws Exception {
    run(add(NAME, Optional.empty()));
    submit(new VolumeRequest.SyncImage(NAME, ALICE, false));
    submit(new VolumeRequest.SyncImage(NAME, BOB, false));
    assertRefused(new VolumeRequest.SyncImage(NAME, BOB, false), "no online node has debian.iso");

    run(new VolumeRequest.SyncImage(NAME, BOB, true));

    assertThat(listed().copies()).containsExactly(BOB);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alice", "bob"})
  void aFullDiskLeavesNothingBehind(String node) throws Exception {
    submit(add(NAME, Optional.empty()));
    full.add(new NodeName(node));

    assertRolledBack(finish(), "on " + node + ": there is not enough space");
    assertRefused(add(NAME, Optional.empty()), "debian.iso needs 1 MiB, but " + node + " has only");
  }

  @Test
  void aWrongOrChangedFileLeavesNothingBehind() throws Exception {
    assertRolledBack(run(add(NAME, Optional.of("0".repeat(64)))), checksum() + " instead of 000");

    submit(add(NAME, Optional.empty()));
    Files.write(source(), new byte[3], StandardOpenOption.APPEND);
    assertRolledBack(finish(), "has changed while it was copied");
  }

  @Test
  void aCancellationAtAnyStepLeavesNothingBehind() throws Exception {
    for (int steps = 0; steps < 5; steps++) {
      submit(add(NAME, Optional.empty()));
      while (leader.job().position() < steps) {
        runStep();
      }
      leader.cancel(false);
      assertRolledBack(finish(), "canceled");
    }
  }

  @Test
  void aFailedJobKeepsAnOriginalThatIsInTheLibraryDirectory() throws Exception {
    Path original = files(ALICE).file(NAME);
    Files.createDirectories(files(ALICE).directory());
    Files.move(source(), original);
    VolumeRequest add =
        new VolumeRequest.AddImage(
            NAME,
            ALICE,
            Optional.of(original.toString()),
            Optional.empty(),
            Optional.empty(),
            false);
    writesFail = true;

    assertThat(run(add).state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(stored()).containsExactly("alice/" + NAME);

    writesFail = false;
    assertThat(run(add).state()).isEqualTo(JobState.DONE);
    assertThat(original).hasBinaryContent(content);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alice", "bob"})
  void aDifferentFileOfTheSameNameIsNeitherReplacedNorDeleted(String node) throws Exception {
    byte[] other = new byte[content.length];
    Path file = putIntoLibraryDirectory(new NodeName(node), other);

    Job job = run(add(NAME, Optional.empty()));

    assertThat(job.state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(job.cause()).contains(file + " already exists with other content");
    assertThat(stored()).containsExactly(node + "/" + NAME);
    assertThat(file).hasBinaryContent(other);
  }

  @Test
  void anIdenticalFileSurvivesACancellationAndDoesNotBlockTheNextAttempt() throws Exception {
    Path file = putIntoLibraryDirectory(BOB, content);
    submit(add(NAME, Optional.empty()));
    while (Files.notExists(files(ALICE).file(NAME))) {
      runStep();
    }
    leader.cancel(false);

    assertThat(finish().state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(stored()).containsExactly("bob/" + NAME);

    assertThat(run(add(NAME, Optional.empty())).state()).isEqualTo(JobState.DONE);
    assertThat(stored()).containsExactly("alice/" + NAME, "bob/" + NAME);
    assertThat(file).hasBinaryContent(content);
  }

  @Test
  void aNodeThatCatchesUpRenamesADifferentFile() throws Exception {
    byte[] other = {1, 2, 3};
    Path file = putIntoLibraryDirectory(BOB, other);
    leader.members.remove(BOB);
    run(add(NAME, Optional.empty()));
    leader.members.add(BOB);

    run(new VolumeRequest.SyncImage(NAME, BOB, false));

    assertThat(file).hasBinaryContent(content);
    assertThat(stored()).hasSize(3).last().asString().startsWith("bob/" + NAME + ".replaced-");
    assertThat(directory.resolve(stored().getLast())).hasBinaryContent(other);
  }

  private Path putIntoLibraryDirectory(NodeName node, byte[] bytes) throws IOException {
    Files.createDirectories(files(node).directory());
    return Files.write(files(node).file(NAME), bytes);
  }

  @Test
  void anUploadIsCheckedInPlace() throws Exception {
    assertRolledBack(run(upload(new byte[content.length])), "not an ISO 9660 or UDF image");
    assertThat(run(upload(content)).state()).isEqualTo(JobState.DONE);
    assertThat(stored()).containsExactly("alice/" + NAME, "bob/" + NAME);
  }

  @Test
  void refusesBadRequests() throws Exception {
    for (String name :
        List.of("../x.iso", "a b.iso", "ubuntu.img", ".iso", "x".repeat(96) + ".iso")) {
      assertRefused(add(name, Optional.empty()), "not a valid name");
    }
    assertRefused(add(NAME, Optional.of("abc")), "64 hexadecimal digits");
    assertRefused(uploaded("../../etc/passwd", 1), "no valid ID");
    assertRefused(
        uploaded(ImageFiles.fileId(""), ImageList.MAX_UPLOAD_BYTES + 1), "limit of 64 GiB");
    assertRefused(new VolumeRequest.RemoveImage(NAME), "no image named 'debian.iso'");
    Files.writeString(source(), "<html>Not found</html>");
    assertRefused(add(NAME, Optional.empty()), "not an ISO");
    Files.delete(source());
    assertRefused(add(NAME, Optional.empty()), "does not exist");
  }

  @Test
  void anImageStaysWhileAVmNeedsIt() throws Exception {
    run(add(NAME, Optional.empty()));
    leader.configure(
        TestLeader.YAML + "vms: {web: {iso: debian.iso, disks: {root: {size: 1G}}}}\n");
    assertRefused(new VolumeRequest.RemoveImage(NAME), "debian.iso is in use by web");

    leader.configure(TestLeader.YAML + "vms: {web: {disks: {root: {size: 1G}}}}\n");
    RunningVm guest =
        new RunningVm(new TreeMap<>(), new TreeMap<>(Map.of("sda", LibraryImage.resolve(NAME))));
    leader.setAttribute(BOB, RunningVm.attribute(WEB), Optional.of(guest.text()));
    assertRefused(new VolumeRequest.RemoveImage(NAME), "debian.iso is in use by web");

    leader.setAttribute(BOB, RunningVm.attribute(WEB), Optional.empty());
    assertThat(run(new VolumeRequest.RemoveImage(NAME)).state()).isEqualTo(JobState.DONE);
  }

  private VolumeRequest add(String name, Optional<String> sha256) {
    return new VolumeRequest.AddImage(
        name, ALICE, Optional.of(source().toString()), Optional.empty(), sha256, false);
  }

  private VolumeRequest upload(byte[] bytes) throws IOException {
    String id = ImageFiles.fileId("upload");
    try (ImageFiles.IncomingFile file = files(ALICE).create(id, bytes.length)) {
      file.write(ByteBuffer.wrap(bytes));
      file.complete();
    }
    return uploaded(id, bytes.length);
  }

  private static VolumeRequest uploaded(String id, long bytes) {
    return new VolumeRequest.AddImage(
        NAME,
        ALICE,
        Optional.empty(),
        Optional.of(new VolumeRequest.UploadedFile(Optional.of(id), bytes)),
        Optional.empty(),
        false);
  }

  private void assertRolledBack(Job job, String cause) throws IOException {
    assertThat(job.state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(job.cause()).contains(cause);
    assertThat(stored()).isEmpty();
    assertThat(leader.record.images()).isEmpty();
  }

  private void assertRefused(VolumeRequest request, String message) {
    assertThatThrownBy(() -> submit(request))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining(message);
  }

  private Job run(VolumeRequest request) throws Exception {
    submit(request);
    return finish();
  }

  private void submit(VolumeRequest request) throws Exception {
    var query =
        new HostInventory.InventoryQuery(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of((VolumeRequest.ImageRequest) request));
    List<HostInventory> hosts = new ArrayList<>();
    for (NodeName node : leader.members) {
      hosts.add(
          new NodeInventory(host(), files(node)).inventory(node, List.of(node.value()), query));
    }
    leader.submit(request, false, hosts);
  }

  private Job finish() {
    for (int i = 0; i < 50 && leader.job().state().isActive(); i++) {
      runStep();
    }
    return leader.job();
  }

  /** Runs each step twice, as after a crash of the daemon. */
  private void runStep() {
    Job job = leader.job();
    NodeName node = job.waitingFor().stream().findFirst().orElse(ALICE);
    if (leader.report(job.stepId(), node, new JobMessages.StepOutcome.StepReady())
        == JobMessages.StepVerdict.PROCEED) {
      var _ = leader.runStep(node, job, host(), files(node));
      leader.report(job.stepId(), node, leader.runStep(node, job, host(), files(node)));
    }
  }

  private StorageHost host() {
    Commands local = AgentSettings.nowhere().commands();
    Commands commands =
        (command, deadline) -> {
          List<String> words = new ArrayList<>(command.arguments());
          int ssh = words.indexOf("ssh");
          if (ssh >= 0) {
            NodeName peer = new NodeName(words.get(words.size() - 2).replace("root@", ""));
            String remote =
                words.getLast().replace(LibraryImage.DIRECTORY, files(peer).directory().toString());
            words.subList(ssh, words.size()).clear();
            words.addAll(List.of("sh", "-c", remote));
            if (writesFail && ssh > 0) {
              // Like ssh, the double reports no cause if it cannot write its output.
              words.set(ssh - 1, "/dev/full");
              words.set(words.size() - 1, remote + " 2>/dev/null || exit 255");
            }
          }
          return local.run(Command.of(words, Tools.environment()), deadline);
        };
    return new LocalStorageHost(commands, "");
  }

  private ImageFiles files(NodeName node) {
    return new ImageFiles(
        directory.resolve(node.value()), full.contains(node) ? Long.MAX_VALUE : 0);
  }

  private List<String> stored() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> Files.isRegularFile(file) && !file.equals(source()))
          .map(file -> directory.relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  private Path source() {
    return directory.resolve("download");
  }

  private String checksum() {
    return HexFormat.of().formatHex(Sha256.of(content));
  }

  private ImageLibrary library() {
    return new ImageLibrary(leader.context().definitions(), leader.record);
  }

  private ImageList.ListedImage listed() {
    return library().list().images().getFirst();
  }
}

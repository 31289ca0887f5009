package ha.fencing.disk;

import ha.fencing.disk.BlockFile.OpenMode;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A shared disk with a header and one slot per node. A slot has two blocks: the latest {@link
 * DiskMessage} and the node's {@link DiskPresence}. A block for test writes follows the slots.
 * Calls block for as long as the disk hangs. Not thread-safe.
 */
public final class FenceDisk implements AutoCloseable {
  private static final int SLOTS = 100;
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration MIN_LOSS = Duration.ofSeconds(3);
  private static final Duration MAX_LOSS = Duration.ofMinutes(2);

  private final Path path;
  private final BlockFile blocks;
  private final DiskHeader header;

  private FenceDisk(Path path, BlockFile blocks, DiskHeader header) {
    this.path = path;
    this.blocks = blocks;
    this.header = header;
  }

  /**
   * Opens an initialized fence disk.
   *
   * @throws UnusableDiskException if the disk is missing or not initialized
   */
  public static FenceDisk open(Path path) throws IOException {
    return open(DiskRuntime.system(FenceSignatures.NONE), path, OpenMode.READ_WRITE);
  }

  static FenceDisk open(DiskRuntime runtime, Path path, OpenMode mode) throws IOException {
    BlockFile blocks = runtime.open(path, mode);
    try {
      Optional<DiskHeader> header = blocks.read(0, DiskHeader.class);
      if (header.isEmpty() || header.get().version() != DiskHeader.VERSION) {
        throw new UnusableDiskException(
            path
                + " is not initialized for fencing; run hactl fence disk create "
                + Shell.word(path));
      }
      return new FenceDisk(path, blocks, header.get());
    } catch (IOException | RuntimeException e) {
      blocks.close();
      throw e;
    }
  }

  /** Whether the disk has a fence disk header. */
  public static boolean isPrepared(Path path) throws IOException {
    try (DiskBlocks blocks = DiskBlocks.open(path, OpenMode.READ)) {
      return blocks.read(0, DiskHeader.class).isPresent();
    }
  }

  /**
   * Initializes a disk, overwriting existing data. The header is written last, so that a partly
   * initialized new disk is not used.
   *
   * @param lossTimeout from 3 s to 2 min
   */
  public static void create(
      Path path, String cluster, List<NodeName> nodes, Duration lossTimeout, Instant now)
      throws IOException {
    try (DiskBlocks blocks = DiskBlocks.open(path, OpenMode.READ_WRITE)) {
      create(blocks, cluster, nodes, lossTimeout, now);
    }
  }

  /** The same for an open disk. */
  public static void create(
      BlockFile blocks, String cluster, List<NodeName> nodes, Duration lossTimeout, Instant now)
      throws IOException {
    if (nodes.isEmpty()
        || nodes.size() > SLOTS
        || nodes.stream().distinct().count() < nodes.size()) {
      throw new UnusableDiskException(
          "a disk has slots for 1 to " + SLOTS + " nodes, and each node may be listed only once");
    }
    if (lossTimeout.compareTo(MIN_LOSS) < 0 || lossTimeout.compareTo(MAX_LOSS) > 0) {
      throw new UnusableDiskException("the loss timeout must be from 3s to 2min");
    }
    DiskHeader header =
        new DiskHeader(
            DiskHeader.VERSION, DiskBlocks.BYTES, cluster, POLL, lossTimeout, nodes, now);
    for (NodeName node : nodes) {
      int slot = nodes.indexOf(node);
      blocks.write(
          messageBlock(slot),
          new DiskMessage(
              1,
              node,
              DiskMessage.Kind.CLEAR,
              Incarnation.UNKNOWN,
              "",
              now,
              "prepared",
              Optional.empty()));
      blocks.write(
          presenceBlock(slot),
          new DiskPresence(node, Incarnation.UNKNOWN, Incarnation.UNKNOWN, Duration.ZERO, now));
    }
    blocks.write(testBlock(header), now);
    blocks.write(0, header);
  }

  private static int messageBlock(int slot) {
    return 1 + 2 * slot;
  }

  private static int presenceBlock(int slot) {
    return 2 + 2 * slot;
  }

  private static int testBlock(DiskHeader header) {
    return messageBlock(header.nodes().size());
  }

  /** An open file stays readable after a copy has replaced it, but new messages go to the copy. */
  void requireSameFile() throws IOException {
    if (blocks.isReplaced()) {
      throw new UnusableDiskException(path + " was replaced");
    }
  }

  public DiskHeader header() {
    return header;
  }

  private int slot(NodeName node) throws UnusableDiskException {
    int slot = header.nodes().indexOf(node);
    if (slot < 0) {
      throw new UnusableDiskException(
          path + " has no slot for " + node + "; the disk has slots only for " + header.nodes());
    }
    return slot;
  }

  /**
   * The newest message to a node.
   *
   * @throws UnusableDiskException if the slot is damaged
   */
  public DiskMessage message(NodeName node) throws IOException {
    DiskMessage found =
        blocks
            .read(messageBlock(slot(node)), DiskMessage.class)
            .orElseThrow(() ->
                new UnusableDiskException(
                    "the slot of "
                        + node
                        + " on "
                        + path
                        + " is damaged; run hactl fence disk clear "
                        + path
                        + " "
                        + node));
    if (!found.node().equals(node)) {
      throw new UnusableDiskException(
          "the slot of " + node + " on " + path + " is " + found.node() + "'s");
    }
    return found;
  }

  /** The node's presence record; empty if it was never written or has been withdrawn. */
  public Optional<DiskPresence> presence(NodeName node) throws IOException {
    return blocks
        .read(presenceBlock(slot(node)), DiskPresence.class)
        .filter(p -> p.node().equals(node) && !p.life().equals(Incarnation.UNKNOWN));
  }

  /** Writes a message without a signature, which resets no node of a current cluster. */
  public DiskMessage send(
      NodeName to,
      DiskMessage.Kind kind,
      Incarnation incarnation,
      String from,
      Instant at,
      String reason)
      throws IOException {
    return send(to, kind, incarnation, from, at, reason, Optional.empty());
  }

  /** Overwrites the node's message, and verifies it by reading it back. */
  DiskMessage send(
      NodeName to,
      DiskMessage.Kind kind,
      Incarnation incarnation,
      String from,
      Instant at,
      String reason,
      Optional<String> signature)
      throws IOException {
    int block = messageBlock(slot(to));
    long before = blocks.read(block, DiskMessage.class).map(DiskMessage::sequence).orElse(0L);
    DiskMessage message =
        new DiskMessage(before + 1, to, kind, incarnation, from, at, shortened(reason), signature);
    blocks.write(block, message);
    if (!message(to).equals(message)) {
      throw new UnusableDiskException(path + " did not return the data that was just written");
    }
    return message;
  }

  private static String shortened(String reason) {
    return reason.length() <= 300 ? reason : reason.substring(0, 300) + "…";
  }

  /** Writes a node's presence record. An {@code UNKNOWN} incarnation withdraws it. */
  void promise(DiskPresence presence) throws IOException {
    requireSameFile();
    message(presence.node()); // The disk may have been initialized again with other slots.
    blocks.write(presenceBlock(slot(presence.node())), presence);
  }

  /** Writes to a block that no node reads, so that it cannot overwrite a message. */
  void testWrite(Instant now) throws IOException {
    blocks.write(testBlock(header), now);
  }

  @Override
  public void close() throws IOException {
    blocks.close();
  }
}

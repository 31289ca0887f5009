package ha.storage.host;

import ha.host.lvm.LvmDriver;
import ha.host.lvm.LvmRow;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;

/**
 * A {@code pvmove} that survives a power loss. LVM switches to the copy without flushing it, and
 * data that was durable would then exist only in the new disk's write cache. So one {@code pvmove}
 * starts the copy and sleeps, and a second one makes the switch after a flush.
 */
record ExtentCopy(Lvm lvm, String volumeGroup) {
  /** Must not be interrupted, because LVM briefly suspends the logical volume. */
  void run(String logicalVolume, String extents, String target)
      throws IOException, InterruptedException {
    List<String> command = LvmDriver.startMove(logicalVolume, extents, target);
    FutureTask<Boolean> sleeper =
        new FutureTask<>(() -> {
          lvm.tools().run(Lvm.REMAP_TIMEOUT, command);
          return true;
        });
    Thread.ofPlatform().daemon().name("pvmove").start(sleeper);
    try {
      StorageTools.await(() -> sleeper.isDone() || !mirrors().isEmpty());
      if (sleeper.state() == Future.State.FAILED) {
        throw new IOException(sleeper.exceptionNow().getMessage(), sleeper.exceptionNow());
      }
      complete();
    } catch (IOException e) {
      throw abort(logicalVolume, e);
    } finally {
      sleeper.cancel(true);
    }
  }

  /** Waits for the running copy, if there is one, and switches to it. */
  private void complete() throws IOException, InterruptedException {
    if (!mirrors().isEmpty()) {
      StorageTools.await(
          Lvm.REMAP_TIMEOUT,
          "pvmove has not completed; check it with 'lvs --all'",
          () -> mirrors().stream().allMatch(LvmRow::isCopied));
      lvm.flush(volumeGroup);
      lvm.remap(LvmDriver.finishMoves());
    }
    lvm.flush(volumeGroup);
  }

  /** A crash right after the switch leaves an empty, virtual logical volume behind. */
  void resumeAfterCrash(String logicalVolume) throws IOException, InterruptedException {
    for (LvmRow leftover : temporaryVolumes(LvmRow::isVirtual)) {
      lvm.remove(leftover);
    }
    try {
      complete();
    } catch (IOException e) {
      throw abort(logicalVolume, e);
    }
  }

  /** Otherwise LVM would complete the move at the next boot, without a flush. */
  private IOException abort(String logicalVolume, IOException cause) throws InterruptedException {
    try {
      // An administrator may be moving other volumes. Without a source, pvmove aborts all moves.
      for (LvmRow mirror : mirrors()) {
        if (moves(mirror, logicalVolume)) {
          lvm.remap(LvmDriver.abortMove(mirror.moveSource()));
        }
      }
      return cause;
    } catch (IOException e) {
      return new IOException(
          cause.getMessage() + "; run 'pvmove --abort' before you reboot this node", e);
    }
  }

  /** During a move, LVM reports the mirror as the disk of the extents. */
  private boolean moves(LvmRow mirror, String logicalVolume)
      throws IOException, InterruptedException {
    String name = withoutBrackets(mirror.volume());
    return lvm.extents().stream()
        .filter(range -> range.volumeGroup().equals(volumeGroup))
        .filter(range -> range.logicalVolume().equals(logicalVolume))
        .anyMatch(range -> withoutBrackets(range.disk()).equals(name));
  }

  private static String withoutBrackets(String hiddenVolume) {
    return hiddenVolume.replace("[", "").replace("]", "");
  }

  private List<LvmRow> mirrors() throws IOException, InterruptedException {
    return temporaryVolumes(LvmRow::isMoveMirror);
  }

  private List<LvmRow> temporaryVolumes(Predicate<LvmRow> type)
      throws IOException, InterruptedException {
    return lvm.tools().query(LvmDriver.moveVolumes(volumeGroup)).stream().filter(type).toList();
  }
}

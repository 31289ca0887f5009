package ha.backup.offsite;

import static ha.backup.offsite.OffsiteError.OFFSITE_COPY_FAILED;
import static ha.backup.offsite.OffsiteError.OFFSITE_SOURCE_STALE;
import static ha.backup.offsite.OffsiteError.OFFSITE_SOURCE_UNUSABLE;
import static ha.backup.offsite.OffsiteError.OFFSITE_TARGET_UNUSABLE;
import static ha.backup.offsite.PullReport.PullAction.COPIED;
import static ha.backup.offsite.PullReport.PullAction.EXPIRED;
import static ha.backup.offsite.PullReport.PullAction.KEPT;
import static ha.backup.offsite.PullReport.PullAction.LOST;

import ha.api.Refusal;
import ha.backup.offsite.PullReport.PullAction;
import ha.backup.restic.RepositoryCheck;
import ha.backup.restic.RepositoryContents;
import ha.backup.restic.Restic;
import ha.backup.restic.ResticException;
import ha.backup.restic.ResticException.ResticFailure;
import ha.model.Durations;
import ha.model.Phrases;
import ha.model.backup.StoredBackup;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Copies the new backups of a repository into a directory, and then deletes the expired ones there.
 * Nothing expires after an error.
 *
 * @param marker a file outside the target, which records that the target has had a repository
 * @param maxAge the time without a new backup after which a pull fails
 */
public record OffsitePull(
    Restic source, Restic target, Path marker, OffsiteRetention retention, Duration maxAge) {
  private static final String SEE_MANUAL = "see docs/guides/vms/offsite.md";

  /** The kinds of pulls. */
  public enum PullMode {
    NORMAL,
    DRY_RUN,
    /** First removes the damaged data from the copy. */
    REPAIR
  }

  public PullReport run(Instant now, PullMode mode) throws Refusal, InterruptedException {
    RepositoryContents offered = readSource();
    CopyCheck check = new CopyCheck(target, directory(), retention.checkCycle(), now);
    try {
      RepositoryContents before = openTarget(mode);
      if (mode == PullMode.DRY_RUN) {
        check.requireNoDamage();
        return preview(offered, before, now);
      }
      try {
        if (mode == PullMode.REPAIR) {
          check.removeDamagedData();
        }
        return pull(offered, before, check, now);
      } catch (ResticException e) {
        check.recordIfDamage(e);
        throw e;
      }
    } catch (IOException e) {
      throw CopyCheck.isDamage(e)
          ? CopyCheck.damaged(text(e))
          : OFFSITE_TARGET_UNUSABLE.refusal(text(e), SEE_MANUAL);
    }
  }

  private PullReport preview(RepositoryContents offered, RepositoryContents before, Instant now)
      throws Refusal {
    PullHistory history = PullHistory.read(directory());
    CopyPlan plan = CopyPlan.of(offered, before, history.expired());
    List<StoredBackup> backups = new ArrayList<>(before.backups());
    plan.backups().forEach(backup -> backups.add(asCopy(backup, offered, before)));
    history =
        history.plus(
            now, Stream.concat(pulled(before).stream(), ids(plan.backups()).stream()).toList());
    requireRecent(history, now);
    Map<StoredBackup, PullAction> actions = new HashMap<>();
    backups.forEach(one -> actions.put(one, before.has(one.id()) ? KEPT : COPIED));
    retention.expired(history, backups).forEach(one -> actions.put(one, EXPIRED));
    return PullReport.of(true, history, actions);
  }

  private PullReport pull(
      RepositoryContents offered, RepositoryContents before, CopyCheck check, Instant now)
      throws IOException, Refusal, InterruptedException {
    boolean repairing = check.awaitsData();
    RepositoryContents present = repairing ? copyBrokenAgain(offered) : before;
    CopyPlan plan = CopyPlan.of(offered, present, PullHistory.read(directory()).expired());
    copy(plan.data());
    if (repairing) {
      var _ = new RepositoryCheck(target).forgetBrokenBackups();
    }
    // A manifest makes a backup count, so it is copied after its data has been checked.
    target.checkStructure();
    copy(plan.manifests());
    boolean changed = repairing || !plan.data().isEmpty() || !plan.manifests().isEmpty();
    RepositoryContents after = changed ? completeContents(target) : before;
    UnaryOperator<String> newId =
        id -> after.has(before.originalId(id)) ? after.currentId(before.originalId(id)) : id;
    PullHistory.read(directory()).withIds(newId).plus(now, pulled(after)).write(directory());

    check.readOverdueParts();
    requireCopied(plan, offered, after);
    PullHistory history = PullHistory.read(directory());
    requireRecent(history, now);
    List<StoredBackup> backups = after.backups();
    List<StoredBackup> expired = retention.expired(history, backups);
    Set<String> unwanted = new TreeSet<>(history.expired());
    expired.forEach(backup -> unwanted.add(after.originalId(backup.id())));
    unwanted.removeIf(id -> !offered.has(id));
    history.cleaned(after::has, unwanted).write(directory());
    delete(after, expired);

    Map<StoredBackup, PullAction> actions = new HashMap<>();
    backups.forEach(
        one -> actions.put(one, before.has(after.originalId(one.id())) ? KEPT : COPIED));
    expired.forEach(one -> actions.put(one, EXPIRED));
    Set<String> complete = new HashSet<>(ids(backups));
    before.backups().stream()
        .filter(one -> !complete.contains(newId.apply(one.id())))
        .forEach(one -> actions.put(one, LOST));
    return PullReport.of(false, history, actions);
  }

  /** restic would copy a snapshot whose data the source has lost, and so damage the copy. */
  private RepositoryContents readSource() throws Refusal, InterruptedException {
    try {
      RepositoryContents contents = completeContents(source);
      if (contents.backups().isEmpty()) {
        throw OFFSITE_SOURCE_UNUSABLE.refusal(
            "the repository " + source.address() + " has no backup; the copy is unchanged",
            "if it had backups, find out who has deleted them");
      }
      source.checkStructure();
      return contents;
    } catch (IOException e) {
      throw OFFSITE_SOURCE_UNUSABLE.refusal(text(e) + "; the copy is unchanged", SEE_MANUAL);
    }
  }

  private RepositoryContents openTarget(PullMode mode)
      throws IOException, Refusal, InterruptedException {
    if (Files.notExists(directory().resolve("config"))) {
      if (Files.exists(marker)) {
        throw OFFSITE_TARGET_UNUSABLE.refusal(
            directory() + " no longer has the repository of the earlier pulls",
            "mount its disk; to start a new copy instead, delete " + marker);
      }
      if (mode == PullMode.DRY_RUN) {
        return new RepositoryContents("[]", true);
      }
      target.initLike(source);
    }
    boolean hasHistory = Files.exists(directory().resolve(PullHistory.FILE));
    // Unreadable snapshots could hide that this is the repository of a cluster.
    RepositoryContents contents =
        mode == PullMode.REPAIR && (hasHistory || Files.exists(marker))
            ? target.contents(Restic.STALL_TIMEOUT)
            : completeContents(target);
    if (!hasHistory && !ids(contents.backups()).stream().allMatch(id -> isCopied(contents, id))) {
      throw OFFSITE_TARGET_UNUSABLE.refusal(
          directory() + " has backups that a cluster has stored there, so it is not a copy",
          "name the source first, and an empty directory as the target");
    }
    if (mode != PullMode.DRY_RUN) {
      PrivateFiles.replace(marker, directory() + "\n");
    }
    return contents;
  }

  /**
   * restic copies only the data that is missing, but skips a snapshot that the copy has. A broken
   * one is therefore deleted first, if the source has it with the same content.
   */
  private RepositoryContents copyBrokenAgain(RepositoryContents offered)
      throws IOException, Refusal, InterruptedException {
    RepositoryContents copy = completeContents(target);
    UnaryOperator<String> inSource = id -> offered.currentId(copy.originalId(id));
    List<String> broken =
        new RepositoryCheck(target)
            .brokenSnapshots(copy).stream()
                .filter(id -> offered.tree(inSource.apply(id)).equals(copy.tree(id)))
                .toList();
    target.forget(broken);
    copy(broken.stream().map(inSource).toList());
    return completeContents(target);
  }

  private void copy(List<String> ids) throws Refusal, InterruptedException {
    try {
      target.copy(source, ids);
    } catch (IOException e) {
      throw OFFSITE_COPY_FAILED.refusal(text(e) + "; no backup has expired", SEE_MANUAL);
    }
  }

  private static void requireCopied(
      CopyPlan plan, RepositoryContents offered, RepositoryContents after) throws Refusal {
    Set<String> complete = new HashSet<>(ids(after.backups()));
    List<String> missing =
        plan.backups().stream()
            .filter(backup -> !complete.contains(after.currentId(offered.originalId(backup.id()))))
            .map(StoredBackup::shortId)
            .toList();
    if (!missing.isEmpty()) {
      throw OFFSITE_COPY_FAILED.refusal(
          "these backups of the source could not be copied, so nothing was deleted: "
              + Phrases.few(missing, 5, ", "),
          "retry; if the error remains, they may be forged, so check the servers");
    }
  }

  private void requireRecent(PullHistory history, Instant now) throws Refusal {
    Instant last = history.pulls().isEmpty() ? now : history.pulls().getLast().time();
    if (Duration.between(last, now).abs().compareTo(maxAge) > 0) {
      throw OFFSITE_SOURCE_STALE.refusal(
          "no backup has arrived from %s within %s; the last one arrived at %s"
              .formatted(source.address(), Durations.text(maxAge), last),
          "run 'hactl status' on a server, and check the clock of this computer");
    }
  }

  private void delete(RepositoryContents contents, List<StoredBackup> expired)
      throws IOException, InterruptedException {
    Set<String> manifests = new LinkedHashSet<>(ids(expired));
    Set<String> needed = new HashSet<>();
    contents.backups().stream()
        .filter(backup -> !manifests.contains(backup.id()))
        .flatMap(backup -> Stream.concat(Stream.of(backup.id()), backup.snapshots().stream()))
        .forEach(needed::add);
    Set<String> snapshots = new LinkedHashSet<>(manifests);
    expired.forEach(backup -> snapshots.addAll(backup.snapshots()));
    snapshots.addAll(contents.leftovers());
    contents
        .marks()
        .forEach((mark, images) -> {
          if (images.stream().noneMatch(needed::contains)) {
            snapshots.add(mark);
          }
        });
    snapshots.removeIf(id -> needed.contains(id) || !isCopied(contents, id));
    if (!snapshots.isEmpty()) {
      target.forget(List.copyOf(snapshots));
      target.prune();
    }
  }

  /** A cluster that was restored from the copy may have stored its own backups there. */
  private static List<String> pulled(RepositoryContents copy) {
    return ids(copy.backups()).stream().filter(id -> isCopied(copy, id)).toList();
  }

  /** For a dry run: a backup of the source, with the IDs that its base has in the copy. */
  private static StoredBackup asCopy(
      StoredBackup backup, RepositoryContents offered, RepositoryContents copy) {
    return new StoredBackup(
        backup.id(),
        backup.cluster(),
        backup.subject(),
        backup.at(),
        backup.frozen(),
        backup.bytes(),
        backup.addedBytes(),
        backup.snapshots().stream().map(offered::originalId).map(copy::currentId).toList(),
        backup.differential(),
        backup.suspect());
  }

  private static RepositoryContents completeContents(Restic restic)
      throws IOException, InterruptedException {
    RepositoryContents contents = restic.contents(Restic.STALL_TIMEOUT);
    if (!contents.isComplete()) {
      throw new ResticException(
          ResticFailure.DAMAGED,
          "the repository " + restic.address() + " has unreadable snapshots");
    }
    return contents;
  }

  private static boolean isCopied(RepositoryContents contents, String id) {
    return !contents.originalId(id).equals(id);
  }

  private static List<String> ids(List<StoredBackup> backups) {
    return backups.stream().map(StoredBackup::id).toList();
  }

  private static String text(IOException e) {
    return e instanceof ResticException restic ? restic.withoutRemedy() : e.toString();
  }

  private Path directory() {
    return Path.of(target.address().text());
  }
}

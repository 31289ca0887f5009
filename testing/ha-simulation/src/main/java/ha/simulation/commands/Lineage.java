package ha.simulation.commands;

import ha.simulation.commands.Fact.FactKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Remembers to which VM each backup and each token belongs. It follows the VMs through their
 * volumes, and never reads the product's IDs.
 */
final class Lineage {
  /** One VM under all its names. */
  private static final class KnownVm {
    String name = "";
    Optional<KnownVm> restoredFrom = Optional.empty();
    Optional<String> testedBackup = Optional.empty();
  }

  private record MadeBackup(String id, KnownVm of, String name, Optional<String> base) {}

  private record VolumeKey(boolean onSpare, String name) {}

  private record IssuedToken(boolean onSpare, KnownVm vm) {}

  private final Map<VolumeKey, KnownVm> vms = new HashMap<>();
  private final List<MadeBackup> backups = new ArrayList<>();
  private final Map<String, IssuedToken> tokens = new TreeMap<>();

  /** {@code used} are the backups that the command has read or deleted. */
  void update(
      OwnerCommand command,
      Facts after,
      boolean done,
      List<String> used,
      Function<String, Optional<String>> baseOf) {
    boolean onSpare = command.onSpare();
    vms.keySet().removeIf(key -> key.onSpare() == onSpare && !after.volumes().contains(key.name()));
    for (String volume : after.volumes()) {
      KnownVm vm =
          vms.computeIfAbsent(
              new VolumeKey(onSpare, volume),
              _ -> {
                KnownVm created = new KnownVm();
                created.restoredFrom = used.stream().findFirst().map(id -> backup(id).of());
                return created;
              });
      // A removed VM keeps its name only until another one takes it.
      vm.name = after.nameOf(volume).orElse(after.volumeOf(vm.name).isPresent() ? "" : vm.name);
    }
    Optional<KnownVm> named = configured(onSpare, after, command.name());
    List<String> ids = after.items("", FactKind.BACKUP);
    backups.removeIf(backup -> !ids.contains(backup.id()));
    ids.stream()
        .filter(id -> backups.stream().noneMatch(known -> known.id().equals(id)))
        .forEach(id ->
            backups.add(new MadeBackup(id, named.orElseThrow(), command.name(), baseOf.apply(id))));
    if (done && command.kind() == OwnerCommand.CommandKind.CREATE_TOKEN) {
      tokens.put(command.other(), new IssuedToken(onSpare, named.orElseThrow()));
    } else if (done && command.kind() == OwnerCommand.CommandKind.TEST_RESTORE) {
      KnownVm tested = backup(used.getFirst()).of();
      if (isConfigured(onSpare, after, tested)) {
        tested.testedBackup = Optional.of(used.getFirst());
      }
    }
  }

  /** The volume of the VM with this name, also if that VM was removed and has kept its disks. */
  Optional<String> volumeOf(boolean onSpare, String name) {
    return vms.entrySet().stream()
        .filter(entry -> entry.getKey().onSpare() == onSpare && entry.getValue().name.equals(name))
        .map(entry -> entry.getKey().name())
        .findFirst();
  }

  private MadeBackup backup(String id) {
    return backups.stream().filter(backup -> backup.id().equals(id)).findFirst().orElseThrow();
  }

  private Optional<KnownVm> configured(boolean onSpare, Facts facts, String name) {
    return facts.volumeOf(name).map(volume -> vms.get(new VolumeKey(onSpare, volume)));
  }

  private boolean isConfigured(boolean onSpare, Facts facts, KnownVm vm) {
    return configured(onSpare, facts, vm.name).equals(Optional.of(vm));
  }

  private List<KnownVm> vmsOf(boolean onSpare) {
    return vms.entrySet().stream()
        .filter(entry -> entry.getKey().onSpare() == onSpare)
        .map(Map.Entry::getValue)
        .toList();
  }

  private List<String> backupsOf(KnownVm vm) {
    return backups.stream().filter(one -> one.of().equals(vm)).map(MadeBackup::id).toList();
  }

  /** The backup that a name without an ID means. Empty if the command must be refused. */
  Optional<String> meantBackup(boolean onSpare, Facts facts, String name) {
    Optional<KnownVm> own = configured(onSpare, facts, name);
    List<KnownVm> here = vmsOf(onSpare);
    if (own.isPresent()) {
      KnownVm source =
          own.get()
              .restoredFrom
              .filter(original -> backupsOf(own.get()).isEmpty() && !here.contains(original))
              .orElse(own.get());
      return backupsOf(source).reversed().stream().findFirst();
    }
    List<MadeBackup> named =
        backups.stream()
            .filter(one ->
                one.name().equals(name) || (here.contains(one.of()) && one.of().name.equals(name)))
            .toList();
    return named.stream().map(MadeBackup::of).distinct().count() == 1
        ? Optional.of(named.getLast().id())
        : Optional.empty();
  }

  /** Only the backups of this cluster's configured VMs expire. */
  List<String> expired(boolean onSpare, Facts facts) {
    return vmsOf(onSpare).stream()
        .filter(vm -> isConfigured(onSpare, facts, vm))
        .flatMap(vm -> backupsOf(vm).reversed().stream().filter(id -> !kept(vm).contains(id)))
        .toList();
  }

  /** The newest ones and the last tested one, their bases, and the newest full one. */
  private Set<String> kept(KnownVm vm) {
    List<String> newestFirst = backupsOf(vm).reversed();
    Set<String> kept =
        new HashSet<>(newestFirst.stream().limit(CommandCluster.KEPT_BACKUPS).toList());
    vm.testedBackup.filter(newestFirst::contains).ifPresent(kept::add);
    List.copyOf(kept).forEach(id -> backup(id).base().ifPresent(kept::add));
    newestFirst.stream().filter(id -> backup(id).base().isEmpty()).findFirst().ifPresent(kept::add);
    return kept;
  }

  /** The VM that each token controls. A token whose VM is not configured is omitted. */
  Map<String, List<String>> tokenVms(boolean onSpare, Facts facts) {
    Map<String, List<String>> controlled = new TreeMap<>();
    tokens.forEach((name, token) -> {
      if (token.onSpare() == onSpare && isConfigured(onSpare, facts, token.vm())) {
        controlled.put(name, List.of(token.vm().name));
      }
    });
    return controlled;
  }
}

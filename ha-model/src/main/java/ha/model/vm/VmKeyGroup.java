package ha.model.vm;

import ha.model.key.Key;
import ha.model.key.Keys;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A table of VM keys in {@code vms.keys}, with its place in a VM's configuration. */
public enum VmKeyGroup {
  SETTINGS("", "vm settings", ChangeEffect.NEXT_START),
  NOTES("", "vm notes", ChangeEffect.LIVE),
  RESTART("", "vm restart", ChangeEffect.LIVE),
  SNAPSHOTS("", "vm snapshots", ChangeEffect.LIVE),
  REPAIR("", "vm repair", ChangeEffect.LIVE),
  CREATION("", "vm creation", ChangeEffect.CREATION),
  DISK("disks.*.", "vm disk", ChangeEffect.LIVE),
  DISK_IMAGE("disks.*.", "vm disk image", ChangeEffect.CREATION),
  NETWORK("networks.*.", "vm network", ChangeEffect.LIVE),
  STORAGE("storage.", "vm storage", ChangeEffect.CREATION),
  CLOUD_INIT("cloud-init.", "vm cloud-init", ChangeEffect.NEXT_START);

  /** When a value takes effect. */
  public enum ChangeEffect {
    LIVE,
    NEXT_START,
    /** Only when the VM or the disk is created. */
    CREATION
  }

  private static final Map<String, Keys> TABLES = Keys.read(VmKeyGroup.class, "vms.keys");

  private final String prefix;
  private final String table;
  private final ChangeEffect effect;

  VmKeyGroup(String prefix, String table, ChangeEffect effect) {
    this.prefix = prefix;
    this.table = table;
    this.effect = effect;
  }

  public Keys keys() {
    return Objects.requireNonNull(TABLES.get(table), table);
  }

  public static Map<String, Keys> tables() {
    return TABLES;
  }

  public ChangeEffect effect() {
    return effect;
  }

  /** The group that declares a path such as {@code memory} or {@code disks.root.size}. */
  public static Optional<VmKeyGroup> of(String path) {
    String name = lastPart(path);
    String general = path.replaceFirst("\\.[^.]+\\.", ".*.");
    return Stream.of(values())
        .filter(group -> general.equals(group.prefix + name) && group.keys().find(name).isPresent())
        .findFirst();
  }

  public static Optional<Key> key(String path) {
    return of(path).map(group -> group.keys().get(lastPart(path)));
  }

  private static String lastPart(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }
}

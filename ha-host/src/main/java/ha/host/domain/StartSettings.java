package ha.host.domain;

import ha.model.Sha256;
import ha.model.json.Json;
import ha.model.vm.DiskBus;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmSpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings that take effect at a start. They are stored in the domain, so they migrate with it.
 */
public record StartSettings(SortedMap<String, String> values) {
  private static final String PREFIX = "ha-settings:";
  private static final Pattern STAMP = Pattern.compile(PREFIX + "([\\w-]+)");

  public static StartSettings of(VmSpec spec) {
    SortedMap<String, String> values = new TreeMap<>();
    for (String key : keys(spec.disks())) {
      spec.value(key).ifPresent(value -> values.put(key, value));
    }
    values.computeIfPresent(VmSpec.BOOT, (_, lines) -> lines.replace('\n', ','));
    values.computeIfPresent(
        VmSpec.RAW, (_, raw) -> "checksum " + Sha256.hex(raw.strip()).substring(0, 12));
    return new StartSettings(values);
  }

  /** The keys for a VM with these disks. */
  public static List<String> keys(List<String> disks) {
    return Stream.concat(
            VmKeyGroup.SETTINGS.keys().names().stream(), disks.stream().map(VmSpec::busKey))
        .toList();
  }

  /** False if the guest was started with only virtio disks. */
  boolean hasDrives() {
    return new VmSpec(List.of(), List.of(), false, values).bus("*") != DiskBus.VIRTIO
        || values.keySet().stream().anyMatch(key -> key.startsWith("disks."));
  }

  /** One word that needs no quoting in either hypervisor's format. */
  String stamp() {
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(this));
  }

  /** Has no values if the text has no stamp; throws IllegalArgumentException for a damaged one. */
  static StartSettings in(String text) {
    Matcher stamp = STAMP.matcher(text);
    return stamp.find()
        ? Json.read(Base64.getUrlDecoder().decode(stamp.group(1)), StartSettings.class)
        : new StartSettings(new TreeMap<>());
  }

  /** A guest that was started before a key existed runs with the key's default. */
  public Optional<String> get(String key) {
    return Optional.ofNullable(values.get(key)).or(VmKeyGroup.key(key).orElseThrow()::usual);
  }
}

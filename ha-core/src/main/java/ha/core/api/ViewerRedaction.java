package ha.core.api;

import ha.model.vm.CloudInitSeed;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmSpec;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Removes VM definitions, raw settings and cloud-init settings from an answer, because a viewer may
 * not read the configuration. It matches types, so it also covers records that are added later.
 */
final class ViewerRedaction {
  private ViewerRedaction() {}

  static Record of(Record answer) {
    return (Record) redacted(answer);
  }

  private static Object redacted(Object value) {
    return switch (value) {
      case CloudInitSeed seed -> new CloudInitSeed(seed.path(), new TreeMap<>());
      case PlannedVm vm -> new PlannedVm(vm.name(), vm.hypervisor(), "", vm.image(), vm.start());
      case VmSpec spec -> {
        SortedMap<String, String> values = new TreeMap<>(spec.values());
        values.keySet().removeIf(key -> key.equals(VmSpec.RAW) || key.startsWith("cloud-init."));
        yield new VmSpec(spec.disks(), spec.networks(), spec.cloudInit(), values);
      }
      case Optional<?> optional -> optional.map(ViewerRedaction::redacted);
      case List<?> list -> list.stream().map(ViewerRedaction::redacted).toList();
      case SortedMap<?, ?> map -> {
        SortedMap<Object, Object> copy = new TreeMap<>();
        map.forEach((key, entry) -> copy.put(key, redacted(entry)));
        yield copy;
      }
      case Record record -> withRedactedComponents(record);
      case Object other -> other;
    };
  }

  private static Record withRedactedComponents(Record record) {
    RecordComponent[] components = record.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        values[i] = redacted(components[i].getAccessor().invoke(record));
      }
      return record.getClass().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot copy " + record.getClass().getName(), e);
    }
  }
}

package ha.model.definition;

import ha.model.key.Keys;
import ha.model.vm.VmKeyGroup;
import java.util.Map;
import java.util.Objects;

/** The tables of all configuration keys, from {@code definitions.keys}. */
public final class DefinitionKeys {
  private static final Map<String, Keys> TABLES = read();

  public static final Keys CLUSTER_OPTIONS = of("cluster options");
  public static final Keys RESOURCE_OPTIONS = of("resource options");
  public static final Keys CLONE_OPTIONS = of("clone options");
  public static final Keys OPERATION_OPTIONS = of("operation options");

  private DefinitionKeys() {}

  /** All tables, by name. */
  public static Map<String, Keys> tables() {
    return TABLES;
  }

  public static Keys of(String table) {
    return Objects.requireNonNull(TABLES.get(table), table);
  }

  private static Map<String, Keys> read() {
    Map<String, Keys> tables = Keys.read(DefinitionKeys.class, "definitions.keys");
    tables.putAll(VmKeyGroup.tables());
    return tables;
  }
}

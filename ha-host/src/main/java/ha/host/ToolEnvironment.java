package ha.host;

import ha.model.FixedMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The environment in which the host's tools run. */
public final class ToolEnvironment {
  /** The search path for programs. Tests set the property to hide the tools of their host. */
  public static final String PATH =
      System.getProperty("ha.path", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");

  /** Keeps the output untranslated, so that it can be parsed. */
  public static final SortedMap<String, String> VARIABLES =
      FixedMap.copyOf(new TreeMap<>(Map.of("PATH", PATH, "LC_ALL", "C", "HOME", "/root")));

  private ToolEnvironment() {}
}

package ha.model.vm;

import ha.model.FixedMap;
import ha.model.ResourceId;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node's report on the networks of the VMs, as node attributes. A network is named after the host
 * interface to which VMs are attached.
 */
public record UplinkReport(SortedMap<String, String> attributes) {
  public static final UplinkReport EMPTY = new UplinkReport(new TreeMap<>());

  private static final String PREFIX = "#uplink/";
  private static final String UP = "up";

  /** The value is {@link #UP}, or the time of the loss. */
  private static final String NETWORK = PREFIX + "network/";

  private static final String VM = PREFIX + "vm/";
  private static final String BYPASS = PREFIX + "bypass";

  /** The prefix makes it one of the attributes that a reboot keeps. */
  private static final String HAD_PORT = "lasting/" + PREFIX + "had-port/";

  public UplinkReport {
    attributes = FixedMap.copyOf(attributes);
  }

  public static UplinkReport of(Map<String, String> all) {
    SortedMap<String, String> own = new TreeMap<>();
    all.forEach((name, value) -> {
      if (name.startsWith(PREFIX) || name.startsWith(HAD_PORT)) {
        own.put(name, value);
      }
    });
    return new UplinkReport(own);
  }

  /** Whether a node with these attributes reports a loss. Cheap enough for the core thread. */
  public static boolean hasLoss(SortedMap<String, String> all) {
    for (String value : all.subMap(NETWORK, NETWORK + Character.MAX_VALUE).values()) {
      if (!value.equals(UP)) {
        return true;
      }
    }
    return false;
  }

  public UplinkReport withUp(String network) {
    return with(NETWORK + network, UP);
  }

  public UplinkReport withLost(String network, Instant since) {
    return with(NETWORK + network, since.toString());
  }

  public UplinkReport withPort(String network) {
    return with(HAD_PORT + network, "true");
  }

  /** True if the network has had a port on this node, even before its last boot. */
  public boolean hadPort(String network) {
    return attributes.containsKey(HAD_PORT + network);
  }

  public UplinkReport withVm(ResourceId vm, List<String> networks) {
    return networks.isEmpty() ? this : with(VM + vm, String.join(" ", networks));
  }

  public UplinkReport withBypass(String address) {
    return with(BYPASS, address);
  }

  private UplinkReport with(String name, String value) {
    SortedMap<String, String> next = new TreeMap<>(attributes);
    next.put(name, value);
    return new UplinkReport(next);
  }

  /** The attributes to set, or to remove if the value is empty. */
  public SortedMap<String, Optional<String>> changesSince(UplinkReport old) {
    SortedMap<String, Optional<String>> changes = new TreeMap<>();
    old.attributes.keySet().forEach(name -> changes.put(name, Optional.empty()));
    attributes.forEach((name, value) -> changes.put(name, Optional.of(value)));
    old.attributes.forEach((name, value) -> changes.remove(name, Optional.of(value)));
    return changes;
  }

  /** The networks that have or had an uplink. */
  public SortedMap<String, UplinkState> networks() {
    SortedMap<String, UplinkState> all = new TreeMap<>();
    attributes.keySet().stream()
        .filter(name -> name.startsWith(NETWORK))
        .map(name -> name.substring(NETWORK.length()))
        .forEach(network -> all.put(network, state(network)));
    return all;
  }

  public UplinkState state(String network) {
    String value = attributes.get(NETWORK + network);
    return value == null
        ? UplinkState.ABSENT
        : value.equals(UP) ? UplinkState.UP : UplinkState.LOST;
  }

  public Optional<Instant> lostSince(String network) {
    try {
      return Optional.ofNullable(attributes.get(NETWORK + network))
          .filter(value -> !value.equals(UP))
          .map(Instant::parse);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** Empty also if this node cannot read the VM's definition. */
  public List<String> networksOf(ResourceId vm) {
    String value = attributes.get(VM + vm);
    return value == null ? List.of() : List.of(value.split(" ", -1));
  }

  /** The VM's networks that have lost their uplink on this node. */
  public List<String> lost(ResourceId vm) {
    return networksOf(vm).stream().filter(network -> state(network) == UplinkState.LOST).toList();
  }

  /**
   * This node's address on a cluster link that avoids the lost uplinks. It is present only while
   * another cluster link depends on an uplink that some node has lost.
   */
  public Optional<String> bypass() {
    return Optional.ofNullable(attributes.get(BYPASS));
  }
}

package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.DeviceId;
import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One node.
 *
 * @param since when it came to stand so (UTC)
 * @param incarnation its latest known life; {@link Incarnation#UNKNOWN} if never seen
 * @param detail why it stands so, or empty
 * @param standby nothing is to run there
 * @param maintenance nothing is done to what runs there
 * @param pending what is being done to the node itself
 * @param keeps what goes on running there although its daemon has left
 * @param version of its daemon; empty while that is not heard
 * @param installed version that is installed there, if it is another one than runs
 * @param attributes set by the configuration and by agents; empty from older daemons
 * @param booting true if the node was powered on after a fence and has not rejoined yet; absent
 *     from older daemons
 * @param hardware absent if hardware monitoring is off, or if the node is a witness or offline
 */
public record NodeStatus(
    NodeName name,
    Standing standing,
    Optional<Instant> since,
    Incarnation incarnation,
    String detail,
    boolean standby,
    boolean maintenance,
    List<LinkStatus> links,
    List<FenceDeviceStatus> fenceDevices,
    Optional<Pending> pending,
    List<ResourceId> keeps,
    Optional<String> version,
    Optional<String> installed,
    SortedMap<String, String> attributes,
    Optional<Boolean> booting,
    Optional<NodeHardware> hardware) {
  public NodeStatus {
    links = List.copyOf(links);
    keeps = List.copyOf(keeps);
    fenceDevices = List.copyOf(fenceDevices);
    attributes = FixedMap.copyOf(attributes);
  }

  /** As an older daemon reports it. */
  public NodeStatus(
      NodeName name,
      Standing standing,
      Optional<Instant> since,
      Incarnation incarnation,
      String detail,
      boolean standby,
      boolean maintenance,
      List<LinkStatus> links,
      List<FenceDeviceStatus> fenceDevices,
      Optional<Pending> pending,
      List<ResourceId> keeps,
      Optional<String> version,
      Optional<String> installed) {
    this(
        name,
        standing,
        since,
        incarnation,
        detail,
        standby,
        maintenance,
        links,
        fenceDevices,
        pending,
        keeps,
        version,
        installed,
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * One link, as the answering node sees it.
   *
   * @param number from 0, the same on every node
   * @param since last change (UTC)
   * @param port at which the node is to be reached there (UDP)
   * @param oneWay the one direction in which datagrams get through, of a link that is down
   * @param longestPacket bytes of the longest IP packet that reaches the node; absent if all do
   *     that are ever sent
   * @param lostPercent share of what is sent to the node that gets lost; absent if it does no harm
   * @param otherKey if a node's own key is not the one that is known; the same on all links
   * @param duplicate the node, at either end of the link, that recently ran on two hosts
   */
  public record LinkStatus(
      int number,
      String address,
      LinkState state,
      Optional<Instant> since,
      Optional<Integer> port,
      Optional<OneWay> oneWay,
      Optional<Integer> longestPacket,
      Optional<Integer> lostPercent,
      Optional<OtherKey> otherKey,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<NodeName> duplicate) {}

  /**
   * Somebody has the cluster's key, and is not heard because its own is not the known one.
   *
   * @param key its public half; absent if it shows none, as an older daemon does
   * @param at the address that it sends from; of {@link KeyOwner#THIS_NODE} the name
   */
  public record OtherKey(KeyOwner owner, Optional<String> key, String at) {}

  /** Whose key is not the known one. */
  public enum KeyOwner {
    /** Of somebody who gives that node's name while it is silent: it may be set up anew. */
    THAT_NODE,
    /** Of somebody who gives that node's name while it is heard itself. */
    IMPOSTOR,
    /** Of the answering node; that node knows it by another. */
    THIS_NODE
  }

  /** A direction. */
  public enum OneWay {
    /** The node's datagrams arrive, those to it do not. */
    ONLY_FROM_IT,
    ONLY_TO_IT
  }

  /** Whether a link carries datagrams, as far as is known both ways. */
  public enum LinkState {
    UP,
    DOWN,
    /** Nothing is sent there, for example because the node is off. */
    UNKNOWN
  }

  /**
   * A device that can fence the node.
   *
   * @param checked last time somebody looked whether it works (UTC)
   * @param detail what came of the check, or empty
   * @param identity absent in the answer of an older daemon
   */
  public record FenceDeviceStatus(
      DeviceId id,
      String agent,
      CheckState state,
      Optional<Instant> checked,
      String detail,
      Optional<FenceIdentity> identity) {
    /** As an older daemon reports it. */
    public FenceDeviceStatus(
        DeviceId id, String agent, CheckState state, Optional<Instant> checked, String detail) {
      this(id, agent, state, checked, detail, Optional.empty());
    }

    /** How well the device is known to belong to the node. */
    public FenceIdentity.Proof proof() {
      return identity.orElse(FenceIdentity.UNPROVEN).proof();
    }
  }

  /** Result of a check that harms nothing. */
  public enum CheckState {
    UNCHECKED,
    OK,
    FAILED
  }

  /**
   * Something under way.
   *
   * @param text {@code "being fenced by bob-bmc"}
   */
  public record Pending(String text, Instant since) {}
}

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

/**
 * One node.
 *
 * @param since when it entered this state (UTC)
 * @param incarnation its latest known incarnation; {@link Incarnation#UNKNOWN} if never seen
 * @param detail the reason for the state, or empty
 * @param standby whether the node must run no resources
 * @param maintenance whether the node is in maintenance mode
 * @param pending the action in progress on the node itself
 * @param keeps the resources that keep running although its daemon has left
 * @param version the daemon's version; empty while the node is offline
 * @param installed the installed version, if it differs from the running one
 * @param attributes set by the configuration and by agents
 * @param booting true if the node was powered on after a fence and has not rejoined yet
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

  /**
   * One link, as the answering node sees it.
   *
   * @param number from 0, the same on every node
   * @param since last change (UTC)
   * @param port the node's UDP port on this link
   * @param oneWay the direction that still works, if the link is down
   * @param longestPacket the size in bytes of the largest IP packet that reaches the node; absent
   *     if all sizes in use arrive
   * @param lostPercent the packet loss toward the node; absent if it is harmless
   * @param otherKey present if a node key differs from the accepted one; the same on all links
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
   * A sender that has the cluster key, but is ignored because its node key is not the accepted one.
   *
   * @param key its public key; absent if it sends none
   * @param at the sender's address, or the name for {@link KeyOwner#THIS_NODE}
   */
  public record OtherKey(KeyOwner owner, Optional<String> key, String at) {}

  /** The owner of a mismatched key. */
  public enum KeyOwner {
    /** The sender uses the name of an offline node, which may have been reinstalled. */
    THAT_NODE,
    /** The sender uses the name of a node that is online with its accepted key. */
    IMPOSTOR,
    /** The answering node, for which the other node has accepted a different key. */
    THIS_NODE
  }

  /** The working direction of a one-way link. */
  public enum OneWay {
    /** Packets from the node arrive, but packets to it do not. */
    ONLY_FROM_IT,
    ONLY_TO_IT
  }

  /** Whether a link carries packets in both directions, as far as is known. */
  public enum LinkState {
    UP,
    DOWN,
    /** Nothing is sent there, for example because the node is off. */
    UNKNOWN
  }

  /**
   * A device that can fence the node.
   *
   * @param checked the time of the last check (UTC)
   * @param detail the result of the check, or empty
   */
  public record FenceDeviceStatus(
      DeviceId id,
      String agent,
      CheckState state,
      Optional<Instant> checked,
      String detail,
      Optional<FenceIdentity> identity) {

    /** How well the device is known to belong to the node. */
    public FenceIdentity.Proof proof() {
      return identity.orElse(FenceIdentity.UNPROVEN).proof();
    }
  }

  /** The result of a nondisruptive device check. */
  public enum CheckState {
    UNCHECKED,
    OK,
    FAILED
  }

  /**
   * An action in progress.
   *
   * @param text such as {@code "being fenced by bob-bmc"}
   */
  public record Pending(String text, Instant since) {}
}

/**
 * Authenticated, encrypted communication between daemons over all configured links.
 *
 * <p>{@link ha.membership.links.Links} is the entry point, and there are two layers below it.
 * {@code Wire} carries single packets. It encrypts and decrypts them, drops duplicates and replays,
 * and monitors the links. Heartbeats use it directly. {@code JGroupsChannel} runs JGroups on top of
 * it to retransmit and fragment all other messages.
 *
 * <p>Each process generates a random salt at startup, and derives its session key from the salt and
 * the cluster key. Packets have a sequence number and are encrypted with AES-256-GCM (see {@code
 * PacketFormat} for the layout). A session is accepted only after it has returned a random
 * challenge, which traffic recorded from an earlier process cannot do. Each sequence number is
 * accepted once, which drops both replays and the copies from other links.
 *
 * <p>The cluster key alone would let any node impersonate another. Each node therefore also has its
 * own key, and the session key of two such nodes includes their {@code PairSecret}. {@code
 * PeerKeys} maps node names to keys.
 *
 * <p>The handshake takes three hello packets: A's challenge, B's response with its own challenge,
 * and A's response. Hellos are sent five times per second until the handshake completes. They are
 * also sent after a restart, a key change or a pause, and to unreachable peers. A peer's new
 * process is accepted only when its previous process has stopped sending ({@code
 * DuplicateDetector}).
 *
 * <p>Each daemon reports to its peers what it received on each link ({@code LinkReport}). It does
 * so once per second, five times per second if a link seems faulty, and less often in large
 * clusters. The reports reveal one-way links ({@code PathState}), packet loss, and the largest
 * packet that arrives, up to the MTU of the interfaces ({@code PathMtu}). Larger packets are split
 * ({@code PacketFragments}), so delivery depends neither on IP fragmentation nor on ICMP messages.
 */
@NullMarked
package ha.membership.links;

import org.jspecify.annotations.NullMarked;

package ha.daemon.secret;

import ha.membership.agreement.PeerMessage;
import ha.membership.ledger.LedgerSnapshot;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.Voucher;
import ha.membership.links.KnownKeys;
import ha.membership.links.NodeKey;
import ha.membership.links.PrivateNodeKey;
import ha.model.NodeName;
import ha.model.Sha256;
import ha.model.json.Json;
import ha.model.ledger.Position;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/**
 * Authenticates the log entries and snapshots that are stored on the untrusted witness. The leader
 * adds HMACs to everything that it sends there, and a node that fetches the data verifies them.
 * Thread-safe.
 */
final class WitnessLogAuthenticator {
  private static final int TAG_BYTES = 18;

  private final NodeName self;
  private final PrivateNodeKey own;
  private final Map<NodeKey, Optional<SecretKey>> secrets = new ConcurrentHashMap<>();

  /** An entry implies all earlier ones, so its HMAC also covers its predecessor's position. */
  private record Placed(Position after, LogEntry entry) {}

  WitnessLogAuthenticator(NodeName self, PrivateNodeKey own) {
    this.self = self;
    this.own = own;
  }

  /** Adds HMACs for {@code readers} if the message contains entries or a snapshot. */
  PeerMessage vouched(PeerMessage message, Map<NodeName, NodeKey> readers) {
    if (message instanceof PeerMessage.Install install) {
      LedgerSnapshot snapshot = install.snapshot();
      Voucher voucher = voucher(digest(snapshot), readers);
      return new PeerMessage.Install(
          install.term(), snapshot.with(Optional.of(voucher)), install.reset());
    }
    if (message instanceof PeerMessage.Append append) {
      List<LogEntry> entries = new ArrayList<>();
      Position after = append.after();
      for (LogEntry entry : append.entries()) {
        entries.add(entry.with(Optional.of(voucher(digest(after, entry), readers))));
        after = entry.position();
      }
      return new PeerMessage.Append(append.term(), append.after(), entries, append.commit());
    }
    return message;
  }

  /**
   * Marks the positions in a witness's reply that no leader has authenticated.
   *
   * @param witnesses the nodes whose HMACs are not accepted
   */
  PeerMessage.Fetched checked(
      PeerMessage.Fetched fetched, KnownKeys known, Set<NodeName> witnesses) {
    KnownKeys all = known.with(self, own.shown());
    List<Position> doubted = new ArrayList<>();
    fetched
        .snapshot()
        .filter(snapshot -> !holds(snapshot.voucher(), digest(snapshot), all, witnesses))
        .ifPresent(snapshot -> doubted.add(snapshot.position()));
    List<Position> places = new ArrayList<>();
    Position after = fetched.after();
    for (LogEntry entry : fetched.entries()) {
      places.add(entry.position());
      // Also doubt all earlier entries, or a forged entry could be appended to a genuine one.
      if (!holds(entry.voucher(), digest(after, entry), all, witnesses)) {
        doubted.addAll(places);
        places.clear();
      }
      after = entry.position();
    }
    return new PeerMessage.Fetched(
        fetched.term(), fetched.snapshot(), fetched.after(), fetched.entries(), doubted);
  }

  private Voucher voucher(byte[] digest, Map<NodeName, NodeKey> readers) {
    SortedMap<NodeName, String> tags = new TreeMap<>();
    readers.forEach((node, key) -> tag(key, digest).ifPresent(tag -> tags.put(node, tag)));
    tag(own.shown(), digest).ifPresent(tag -> tags.put(self, tag));
    return new Voucher(self, tags);
  }

  /** Accepts former keys too, because the last leader may have been replaced since. */
  private boolean holds(
      Optional<Voucher> voucher, byte[] digest, KnownKeys known, Set<NodeName> witnesses) {
    if (voucher.isEmpty() || witnesses.contains(voucher.get().by())) {
      return false;
    }
    byte[] given = utf8(voucher.get().tags().getOrDefault(self, ""));
    return known.of(voucher.get().by()).stream()
        .flatMap(key -> tag(key, digest).stream())
        .anyMatch(tag -> MessageDigest.isEqual(utf8(tag), given));
  }

  private Optional<String> tag(NodeKey other, byte[] digest) {
    return secrets.computeIfAbsent(other, own::with).map(secret -> tag(secret, digest));
  }

  private static String tag(SecretKey secret, byte[] digest) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(secret);
      mac.update(utf8("ha ledger v1 voucher"));
      return Base64.getEncoder().encodeToString(Arrays.copyOf(mac.doFinal(digest), TAG_BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has HMAC-SHA256", e);
    }
  }

  private static byte[] digest(LedgerSnapshot snapshot) {
    return sha256(snapshot.with(Optional.empty()));
  }

  private static byte[] digest(Position after, LogEntry entry) {
    return sha256(new Placed(after, entry.with(Optional.empty())));
  }

  private static byte[] sha256(Record value) {
    return Sha256.of(Json.bytes(value));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}

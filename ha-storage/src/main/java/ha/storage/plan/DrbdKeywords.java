package ha.storage.plan;

import java.util.Set;

/**
 * The words and numbers that {@code drbdadm} 8.4 or 9 rejects as the name of a resource or host.
 * Quoting them would not suffice, because {@code drbdadm adjust} also parses the output of {@code
 * drbdsetup}.
 */
final class DrbdKeywords {
  private static final Set<String> WORDS =
      Set.of(
          """
          address after after-resync-target after-sb-0pri after-sb-1pri after-sb-2pri al-extents
          al-updates allow-two-primaries alternate-link-address always-asbp ask become-primary-on
          before-resync-source before-resync-target bwlimit c-delay-target c-fill-target
          c-max-rate c-min-rate c-plan-ahead cmd-timeout-long cmd-timeout-medium cmd-timeout-short
          common compression congestion-extents congestion-fill connect-int connection
          connection-mesh cpu-mask cram-hmac-alg csums-after-crash-only csums-alg
          data-integrity-alg degr-wfc-timeout delay-probe-interval delay-probe-volume device
          dialog-refresh disable-ip-verification disable-write-same discard-my-data
          discard-zeroes-if-aligned disk disk-barrier disk-drain disk-flushes disk-timeout
          fence-peer fencing flexible-meta-disk floating global handlers hold-off-threshold host
          hosts ignore-on include initial-split-brain inside ipv4 ipv6 ko-count local-io-error
          max-bio-bvecs max-buffers max-epoch-size md-flushes memlimit meta-disk minor minor-count
          net no no-disk-barrier no-disk-drain no-disk-flushes no-md-flushes no-tcp-cork node-id
          on on-congestion on-io-error on-no-data-accessible options out-of-sync outdate-peer
          outdated-wfc-timeout outside path ping-int ping-timeout plugin port pri-lost
          pri-lost-after-sb pri-on-incon-degr protocol proxy rate rcvbuf-size read-balancing
          read-loops resource resync-after resync-rate rr-conflict rs-discard-granularity sci sdp
          shared-secret size skip sndbuf-size socket-check-timeout split-brain ssocks
          stacked-on-top-of stacked-timeouts startup syncer tcp-cork template-file
          throttle-threshold timeout unfence-peer unplug-watermark usage-count use-bmbv use-rle
          verify-alg via volume wait-after-sb wfc-timeout yes
          """
              .split("\\s+"));

  private DrbdKeywords() {}

  static boolean contains(String name) {
    return WORDS.contains(name) || name.matches("[0-9]{1,8}[MKGs]?");
  }
}

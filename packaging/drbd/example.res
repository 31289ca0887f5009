# A resource as the agent "drbd" of this cluster wants it. Take over what you need; names after "on"
# are the cluster's names of the nodes. DRBD must not be started at boot: systemctl disable drbd

resource r0 {
  net {
    protocol C;

    # Only where both sides are to be promoted (OCFS2, GFS2).
    allow-two-primaries yes;

    # Nothing is discarded without a person: see hactl drbd resolve.
    after-sb-0pri disconnect;
    after-sb-1pri disconnect;
    after-sb-2pri disconnect;

    # A silent peer is noticed within about 4 s (units: s, 0.1 s, 0.1 s).
    ping-int 3;
    ping-timeout 10;
    timeout 30;

    # With one Primary, continue without a peer whose disk hangs after 3 timeouts instead of 7.
    # ko-count 3;
  }

  disk {
    # Suspends the writes after the loss of the peer, until the cluster lets them continue.
    # With DRBD 9, move this line to the section "net".
    fencing resource-and-stonith;
  }

  handlers {
    fence-peer "/opt/ha/drbd/had-fence-peer";
  }

  device /dev/drbd0;
  disk /dev/vg0/r0;
  meta-disk internal;

  on alice {
    address 192.168.9.1:7788;
    # node-id 0; # needed with DRBD 9
  }
  on bob {
    address 192.168.9.2:7788;
    # node-id 1; # needed with DRBD 9
  }
}

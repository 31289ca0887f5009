# Managed volume id100. Written by 'hactl volume'; 'replace-disk' overwrites your changes.
resource web {
  net {
    protocol C;
    allow-two-primaries no;
    after-sb-0pri disconnect;
    after-sb-1pri disconnect;
    after-sb-2pri disconnect;
    ping-int 3;
    ping-timeout 10;
    timeout 30;
    verify-alg crc32c;
    ko-count 3;
    max-buffers 80000;
  }
  disk {
    fencing resource-and-stonith;
    on-io-error detach;
    c-delay-target 2;
    c-fill-target 0s;
    c-max-rate 4194304k;
    c-min-rate 20480k;
    c-plan-ahead 5;
    resync-rate 20480k;
  }
  options {
    on-no-data-accessible suspend-io;
  }
  # The cluster updates the lines above unless you edit them. Checksum: 11f013bb
  handlers {
    fence-peer "/sbin/had-fence-peer";
  }
  on alice {
    device /dev/drbd100;
    disk /dev/ha/web;
    meta-disk internal;
    address ipv4 192.168.9.1:7900;
  }
  on bob {
    device /dev/drbd100;
    disk /dev/ha/web;
    meta-disk internal;
    address ipv4 192.168.9.2:7900;
  }
}

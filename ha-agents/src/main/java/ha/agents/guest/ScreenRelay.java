package ha.agents.guest;

import java.util.List;
import java.util.stream.Stream;

/**
 * The commands that connect their standard input and output to the VNC server of a local VM. They
 * need no SSH forwarding, which the migration key forbids. After a failure, the output is a
 * message.
 */
final class ScreenRelay {
  private static final String REQUIRE_SOCAT =
      """
      command -v socat >/dev/null || { echo "install the package socat on $(uname -n)"; exit 1; }
      """;

  /** For a TCP listener, virsh prints the display number instead of the port. */
  private static final String LIBVIRT =
      """
      uri=$(virsh --quiet --connect="$1" domdisplay --type vnc -- "$2") || exit
      at=${uri#*://}
      case $uri in vnc+unix:*) exec socat - "UNIX-CONNECT:$at" ;; esac
      exec socat - "TCP:${at%:*}:$((5900 + ${at##*:})),nodelay"
      """;

  /** QEMU is asked for its address, because the guest may be able to change it in XenStore. */
  private static final String XEN =
      """
      at=$(xl qemu-monitor-command -- "$1" 'info vnc' 2>/dev/null |
        sed -n 's/^ *Server: \\([^ ]*\\) (ipv[46]).*/\\1/p' | head -n 1)
      [ -n "$at" ] || { echo "$1 has no screen; only an HVM guest with VNC has one"; exit 1; }
      exec socat - "TCP:$at,nodelay"
      """;

  /**
   * A terminal has one output for data and errors. An error of socat or ssh, as after a migration,
   * would corrupt the VNC stream, so errors are printed only if there was no output.
   */
  private static final String ON_TERMINAL =
      """
      stty raw -echo -iexten || exit
      pass() { first=$(dd bs=1 count=1 2>/dev/null) && [ "$first" ] && printf %s "$first" && cat; }
      { errors=$({ "$@" 2>&4 | pass >&3; } 4>&1) || printf '%s\\n' "$errors"; } 3>&1
      """;

  private ScreenRelay() {}

  /** Runs a relay on a terminal that passes every byte unchanged. */
  static List<String> onTerminal(List<String> relay) {
    return Stream.concat(Stream.of("sh", "-c", ON_TERMINAL, "sh"), relay.stream()).toList();
  }

  static List<String> libvirt(String uri, String domain) {
    return List.of("sh", "-c", REQUIRE_SOCAT + LIBVIRT, "sh", uri, domain);
  }

  static List<String> xen(String domain) {
    return List.of("sh", "-c", REQUIRE_SOCAT + XEN, "sh", domain);
  }
}

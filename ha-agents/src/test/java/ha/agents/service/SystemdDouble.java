package ha.agents.service;

import ha.agents.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A fake {@code systemctl} with one unit, whose states are files that a test can write. If the file
 * {@code daemon-ends} exists, the daemon is stopping and the unit stops after it. If {@code away}
 * exists, systemd is being replaced and the next command gets no response.
 */
record SystemdDouble(Path directory) {
  SystemdDouble {
    try {
      Files.createDirectories(directory.resolve("units"));
      Scripts.shell(directory.resolve("systemctl"), TEXT.replace("DIR", directory.toString()));
      Scripts.shell(directory.resolve("journalctl"), "cat " + directory.resolve("journal"));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static final String TEXT =
      """
      cd DIR || exit 4
      echo "$*" >> calls
      is() { cat "$1" 2>/dev/null || echo "$2"; }
      if [ -f away ]; then
        rm away
        echo 'Connection reset by peer' >&2
        exit 1
      fi
      case $* in
        show\\ *had.service)
          printf 'LoadState=loaded\\nAfter=%s\\nActiveState=%s\\n' \\
            "$(is daemon-after 'network.target web.service')" "$(is daemon-ends active)" ;;
        show\\ *web-all.service)
          printf 'LoadState=loaded\\nActiveState=active\\nUnitFileState=%s\\n' "$(is all enabled)" ;;
        show\\ *)
          if [ -f changing ]; then mv changing active; fi
          printf 'LoadState=%s\\nActiveState=%s\\nSubState=%s\\nResult=%s\\nStatusText=\\nJob=%s\\n' \\
            "$(is load loaded)" "$(is active inactive)" "$(is sub dead)" "$(is result success)" \\
            "$(is job '')"
          printf 'UnitFileState=%s\\nWantedBy=%s\\n' "$(is enabled disabled)" "$(is wanted '')"
          printf 'InvocationID=%s\\n' "$(is invocation '')" ;;
        *\\ start\\ *)
          [ -z "$(is fails '')" ] || { echo failed > active; echo exit-code > result; exit 1; }
          if [ -f slow ]; then echo activating > active; echo active > changing
          else echo active > active; fi ;;
        *\\ kill\\ *) rm -f stubborn ;;
        *\\ stop\\ *)
          if [ -f stubborn ]; then exit 1; fi
          case $* in *--job-mode=ignore-dependencies*) ;; *) [ ! -f daemon-ends ] || exit 1 ;; esac
          rm -f active result job ;;
        list-unit-files*) echo 'web.service enabled enabled'; echo 'getty@.service enabled -' ;;
      esac
      """;

  Systemctl systemctl() {
    return new Systemctl(
        List.of(directory.resolve("systemctl").toString()), Map.of(), directory.resolve("units"));
  }

  void say(String what, String value) throws IOException {
    Files.writeString(directory.resolve(what), value + "\n");
  }

  List<String> calls() throws IOException {
    return Files.readAllLines(directory.resolve("calls"));
  }
}

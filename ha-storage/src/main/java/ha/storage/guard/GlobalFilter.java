package ha.storage.guard;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the rules that reject the devices of guests at the start of LVM's {@code global_filter}.
 * The owner's rules follow them unchanged.
 */
record GlobalFilter(OwnerFile main, OwnerFile local) {
  /** This is the last of our rules. */
  private static final String LINKS = "\"r|^/dev/" + GuestRules.LINKS + "/|\"";

  private static final Pattern OUR_RULE =
      Pattern.compile("\"r\\|\\^/dev/(drbd|block/147:).+\\$\\|\"");

  private static final String SECTION =
      """

      # Written by had. The host must not activate the logical volumes of its guests.
      devices {
      \tglobal_filter = [ %s ]
      }
      """;

  static GlobalFilter at(Path root) {
    return new GlobalFilter(
        OwnerFile.at(root, "/etc/lvm/lvm.conf"), OwnerFile.at(root, "/etc/lvm/lvmlocal.conf"));
  }

  /**
   * A filter in {@code lvmlocal.conf} replaces the one in {@code lvm.conf}, so the rules go to the
   * file whose filter is in effect without them.
   */
  void update(GuestDevices devices) throws IOException {
    String rules = rules(devices);
    String mainText = withoutOurs(main.read());
    String localText =
        withoutOurs(local.read()).replace(SECTION.formatted("").replace("[  ]", "[ ]"), "");
    if (devices.isEmpty()) {
      main.replace(mainText);
      local.replace(localText);
    } else if (filter(localText).isEmpty() && !filter(mainText).isEmpty()) {
      main.replace(with(rules, mainText));
      local.replace(localText);
    } else {
      local.replace(
          filter(localText).isEmpty()
              ? localText + SECTION.formatted(rules)
              : with(rules, localText));
      main.replace(mainText);
    }
  }

  /** LVM uses a device if a later rule accepts any of its names, so each name needs a rule. */
  private static String rules(GuestDevices devices) {
    Stream<String> names =
        devices.replicas().stream()
            .flatMap(one ->
                Stream.concat(one.names().stream(), Stream.of("/dev/block/147:" + one.minor())))
            .filter(name -> name.matches("[\\w/.:+-]+"))
            .distinct()
            .map(name -> "\"r|^" + name.replaceAll("[.+]", "[$0]") + "$|\"");
    return Stream.concat(names, Stream.of(LINKS)).collect(Collectors.joining(",\n\t\t"));
  }

  /** The value of the last {@code global_filter}, with its brackets; empty if there is none. */
  private static List<ConfigToken> filter(String text) throws IOException {
    List<ConfigToken> tokens = ConfigToken.in(text);
    for (int i = tokens.size() - 3; i >= 0; i--) {
      if (tokens.get(i).source().matches("(devices/)?global_filter") && tokens.get(i + 1).is("=")) {
        int end = i + 2;
        while (tokens.get(i + 2).is("[") && end < tokens.size() && !tokens.get(end).is("]")) {
          end++;
        }
        List<ConfigToken> value = tokens.subList(i + 2, Math.min(end + 1, tokens.size()));
        if (end == tokens.size()
            || !value.stream().allMatch(one -> one.source().matches("(?s)[\\[\\],]|\".*"))) {
          throw new IOException(
              "global_filter in /etc/lvm is not a list of rules in double quotes");
        }
        return value;
      }
    }
    return List.of();
  }

  private static String with(String rules, String text) throws IOException {
    List<ConfigToken> value = filter(text);
    ConfigToken first = value.getFirst();
    if (!first.is("[")) {
      return text.substring(0, first.start())
          + "[ "
          + rules
          + ", "
          + first.source()
          + " ]"
          + text.substring(first.end());
    }
    ConfigToken next = value.get(1);
    return text.substring(0, next.start())
        + rules
        + (next.is("]") ? " " : ", ")
        + text.substring(next.start());
  }

  private static String withoutOurs(String text) throws IOException {
    List<ConfigToken> value = filter(text);
    int last = value.stream().map(ConfigToken::source).toList().indexOf(LINKS);
    StringBuilder rest = new StringBuilder(text);
    for (int i = last; i >= 0; i--) {
      if (i + 1 < value.size()
          && (i == last || OUR_RULE.matcher(value.get(i).source()).matches())) {
        int end = value.get(i + 1).is(",") ? value.get(i + 1).end() : value.get(i).end();
        while (end < rest.length() && Character.isWhitespace(rest.charAt(end))) {
          end++;
        }
        rest.delete(value.get(i).start(), end);
      }
    }
    return rest.toString();
  }
}

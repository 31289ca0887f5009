package ha.storage.guard;

import ha.host.drbd.DrbdConf;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Adds the cluster's fencing policy and handler to a resource in a DRBD configuration file. */
record FencingLines(String resource, boolean drbd9, String handler) {
  private static final String REMARK = " # set by had";

  /**
   * Other policies and handlers of the resource become comments.
   *
   * @throws IOException if the file does not define the resource
   */
  String addTo(String file) throws IOException {
    String text = without("fence-peer", without("fencing", file));
    text = with(drbd9 ? "net" : "disk", "fencing " + DrbdConf.POLICY + ";", text);
    return with("handlers", "fence-peer \"" + handler + "\";", text);
  }

  private List<ConfigToken> body(String file) throws IOException {
    return ConfigToken.section(ConfigToken.in(file), "resource", resource)
        .orElseThrow(() -> new IOException("its file has no section 'resource " + resource + "'"));
  }

  private String without(String option, String file) throws IOException {
    List<ConfigToken> body = body(file);
    for (int i = 1; i + 2 < body.size(); i++) {
      if (body.get(i).is(option)
          && body.get(i + 2).is(";")
          && body.get(i - 1).source().matches("[{};]")) {
        int start = body.get(i).start();
        int end = body.get(i + 2).end();
        String comment = "# replaced by had: " + file.substring(start, end).replaceAll("\\s+", " ");
        return without(option, file.substring(0, start) + line(comment, file.substring(end)));
      }
    }
    return file;
  }

  /** DRBD rejects a second section of the same kind. */
  private String with(String section, String statement, String file) throws IOException {
    List<ConfigToken> body = body(file);
    Optional<List<ConfigToken>> present =
        ConfigToken.section(body.subList(1, body.size() - 1), section);
    int position = present.orElse(body).getFirst().end();
    String added = "\n    " + statement + REMARK;
    return file.substring(0, position)
        + line(
            present.isPresent() ? added : "\n  " + section + " {" + added + "\n  }",
            file.substring(position));
  }

  /** The text may end with a comment, which must not include the rest. */
  private static String line(String text, String rest) {
    return text + (rest.startsWith("\n") || rest.startsWith("\r\n") ? "" : "\n") + rest;
  }
}

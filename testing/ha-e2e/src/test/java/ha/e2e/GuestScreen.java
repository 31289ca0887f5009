package ha.e2e;

import ha.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;

/** The screen of the guest of {@link LibvirtNodes}, whose background shows the last character. */
record GuestScreen(Browser browser) {

  static void requireTools() {
    Needs.program(Path.of("/usr/bin/socat"), "socat");
    if (!Files.exists(Path.of("/usr/share/novnc/core/rfb.js"))) {
      Needs.missing("noVNC is missing; install novnc");
    }
  }

  /** The guest may still be booting, so the key is repeated. */
  void awaitAnswer(String node, char key) {
    browser.awaitText(".vnc", "Connected to " + node);
    TestCluster.await(
        "the guest on " + node + " has received " + key,
        () -> {
          if (!browser.holds("document.activeElement.matches('.vnc canvas')")) {
            return false;
          }
          browser.press(String.valueOf(key));
          return shows(key);
        });
  }

  /** A VGA color has six bits. */
  boolean shows(char key) {
    return browser
        .run(
            """
            const canvas = document.querySelector(".vnc canvas");
            if (!canvas?.width) return false;
            const [red] = canvas.getContext("2d").getImageData(canvas.width - 1, 0, 1, 1).data;
            return red >> 2 === arguments[0];
            """,
            key & 0x3f)
        .equals(true);
  }
}

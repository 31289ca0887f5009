package ha.pacemaker.importing;

import ha.model.definition.ClusterSettings;
import ha.pacemaker.cib.CorosyncConf;
import ha.pacemaker.cib.CorosyncConf.Setting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Imports the settings of a {@code corosync.conf} other than the node addresses. */
final class CorosyncSettings {
  private static final String TOKEN = "totem.token";
  private static final String DEVICE = "quorum.device.";
  private static final String ADDRESS = DEVICE + "net.host";
  private static final String SEALED = "ha encrypts every packet and sends it over all links";
  private static final String SURVIVOR =
      "two-node clusters are handled automatically (last-man-standing)";

  /** The reasons why settings are not imported. */
  private static final Map<String, String> REASONS =
      Map.of(
          "totem.version", "ha has only one protocol version",
          "totem.transport", SEALED,
          "totem.crypto_cipher", SEALED,
          "totem.crypto_hash", SEALED,
          "totem.secauth", SEALED,
          "quorum.provider", "ha always uses votes for quorum",
          "quorum.two_node", SURVIVOR,
          "quorum.wait_for_all", SURVIVOR,
          "quorum.last_man_standing", SURVIVOR);

  private final Notes notes;
  private final List<Setting> settings;

  /** How many addresses each node has. */
  private final int links;

  CorosyncSettings(Notes notes, Optional<CorosyncConf> conf) {
    this.notes = notes;
    this.settings = conf.map(CorosyncConf::others).orElse(List.of());
    this.links =
        conf.stream()
            .flatMap(c -> c.links().values().stream())
            .mapToInt(List::size)
            .max()
            .orElse(1);
  }

  /** Settings of the cluster with this name. */
  ClusterSettings take(String name) {
    settings.forEach(this::note);
    settings.stream().filter(CorosyncSettings::isOfDevice).findFirst().ifPresent(this::witness);
    Optional<String> detection = detection();
    return ClusterSettings.of(name, key -> detection.filter(_ -> key.equals("detection")));
  }

  private static boolean isOfDevice(Setting setting) {
    return setting.name().startsWith(DEVICE);
  }

  private Optional<Setting> first(String name) {
    return settings.stream().filter(setting -> setting.name().equals(name)).findFirst();
  }

  private void note(Setting setting) {
    String text = setting.name() + ": " + setting.value();
    // The first token has a note of its own.
    if (!first(TOKEN).equals(Optional.of(setting))) {
      String why = isOfDevice(setting) ? "a witness replaces it" : REASONS.get(setting.name());
      notes.leftOut(setting.position(), why == null ? text : text + ": " + why);
    }
  }

  /** Reports that the quorum device must be replaced with a witness. */
  private void witness(Setting device) {
    String at = first(ADDRESS).map(setting -> " at " + setting.value()).orElse("");
    notes.toDo(
        device.position(),
        "the vote of the quorum device"
            + at
            + " is not imported; ha uses a witness (a third server) instead",
        "install the 'had' daemon on that server and add the server under 'nodes', with an address"
            + " on each cluster network: NAME: {links: ["
            + String.join(", ", Collections.nCopies(links, "ADDRESS"))
            + "], kind: witness}; see docs/guides/fencing/witness.md");
  }

  private Optional<String> detection() {
    return first(TOKEN)
        .flatMap(token ->
            ImportedDetection.of(
                notes,
                token.position(),
                TOKEN + ": " + token.value(),
                Optional.of(token.value())
                    .filter(value -> value.matches("\\d{1,9}"))
                    .map(Long::parseLong)
                    .map(Duration::ofMillis)));
  }
}

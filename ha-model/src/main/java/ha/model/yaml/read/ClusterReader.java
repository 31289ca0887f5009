package ha.model.yaml.read;
import ha.model.yaml.syntax.Yaml;

import ha.model.Durations;
import ha.model.definition.AttributeSet;
import ha.model.definition.ClusterSettings;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.DetectionBounds;
import ha.model.key.Keys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@code cluster:}, the settings of membership and the options of the cluster. */
public final class ClusterReader {
  public static final String OPTIONS_ID = "cluster-options";

  /** What stands for a cluster without a name, while its other mistakes are looked for. */
  private static final String NAMELESS = "cluster";

  private static final int LONGEST_NAME = 63;
  private static final int LEAST_BEATS = 5;
  static final Keys KEYS = DefinitionKeys.of("cluster").and(DefinitionKeys.CLUSTER_OPTIONS);

  private ClusterReader() {}

  static ClusterSettings settings(Optional<Fields> written) {
    if (written.isEmpty()) {
      return ClusterSettings.named(NAMELESS);
    }
    ClusterSettings settings = ClusterSettings.of(name(written.get()), written.get()::given);
    ClusterSettings.MAXIMUM.forEach((key, maximum) -> tooLong(key, maximum, written.get()));
    times(settings, written.get());
    return settings;
  }

  /** Only a warning, because released versions accept it. */
  private static void tooLong(String key, Duration maximum, Fields fields) {
    if (fields.given(key).map(Durations::parse).filter(t -> t.compareTo(maximum) > 0).isPresent()) {
      String limit = Durations.text(maximum);
      fields.context.findings.warning(
          fields.take(key).orElseThrow().position(),
          key + " is too long, so " + limit + " is used",
          "at most " + limit,
          "check the unit");
    }
  }

  static List<AttributeSet> options(Fields fields) {
    Stream.concat(
            fields.among(KEYS).stream(),
            OptionReader.listedValues(fields.take("options"))
                .flatMap(values -> values.entries().stream()))
        .forEach(entry -> fields.context.clusterPlaces.putIfAbsent(entry.key(), entry.position()));
    Keys options = DefinitionKeys.CLUSTER_OPTIONS;
    return OptionReader.options(fields, OPTIONS_ID, options, options);
  }

  private static String name(Fields fields) {
    Optional<String> name = fields.given("name");
    if (name.isPresent() && !DefinedNames.good(name.get(), LONGEST_NAME)) {
      fields.wrong(
          "name",
          "1 to " + LONGEST_NAME + " letters, digits or ._-:@",
          "write " + DefinedNames.repaired(name.get()));
      return NAMELESS;
    }
    return name.orElse(NAMELESS);
  }

  /** Whether the three times that depend on each other fit. */
  private static void times(ClusterSettings settings, Fields fields) {
    if (Stream.concat(ClusterSettings.TIMES.stream(), ClusterSettings.BOUNDS.stream())
        .anyMatch(key -> fields.has(key) && fields.given(key).isEmpty())) {
      return; // What cannot be read was told of, and nothing is known of the others.
    }
    String detection = Durations.text(settings.detection());
    Duration least = settings.heartbeat().multipliedBy(LEAST_BEATS);
    if (settings.detection().compareTo(least) < 0) {
      error(
          fields,
          "heartbeat",
          "detection ("
              + detection
              + ") is less than five heartbeats of "
              + Durations.text(settings.heartbeat()),
          "detection of at least five heartbeats, so that one lost packet kills nobody",
          "write detection: " + Durations.text(least));
    }
    bounds(settings, fields);
    if (settings.lease().compareTo(settings.detection()) >= 0) {
      error(
          fields,
          "lease",
          "lease ("
              + Durations.text(settings.lease())
              + ") is not shorter than detection ("
              + detection
              + ")",
          "a node to know that it is out before the others act",
          "write lease: " + Durations.text(settings.detection().multipliedBy(4).dividedBy(5)));
    } else if (settings.detection().compareTo(least) >= 0) {
      shortLease(settings, fields);
    }
  }

  /** Only a warning, because released versions accept it. */
  private static void shortLease(ClusterSettings settings, Fields fields) {
    Duration needed = settings.heartbeat().multipliedBy(9).dividedBy(2);
    if (settings.lease().compareTo(needed) <= 0) {
      Optional<Yaml> key = fields.take("lease").or(() -> fields.take("heartbeat"));
      fields.context.findings.warning(
          key.map(Yaml::position).orElse(fields.position()),
          "lease (%s) is too short for a heartbeat of %s, so healthy nodes will keep losing quorum"
              .formatted(Durations.text(settings.lease()), Durations.text(settings.heartbeat())),
          "a lease of more than four and a half heartbeats",
          "write heartbeat: " + Durations.text(settings.lease().dividedBy(8)));
    }
  }

  /** Whether what the cluster may choose fits the other times. */
  private static void bounds(ClusterSettings settings, Fields fields) {
    DetectionBounds bounds = settings.range();
    Duration detection = settings.detection();
    Duration beats = settings.heartbeat().multipliedBy(LEAST_BEATS);
    if (bounds.least().compareTo(bounds.most()) > 0 && fields.has("detection-least")) {
      notWithin(
          fields, "detection-least", bounds.least(), "longer than detection-most", bounds.most());
    } else if (bounds.least().compareTo(detection) > 0) {
      notWithin(fields, "detection-least", bounds.least(), "longer than detection", detection);
    } else if (bounds.most().compareTo(detection) < 0) {
      notWithin(fields, "detection-most", bounds.most(), "shorter than detection", detection);
    } else if (bounds.least().compareTo(beats) < 0 && detection.compareTo(beats) >= 0) {
      notWithin(fields, "detection-least", bounds.least(), "shorter than five heartbeats", beats);
    }
    if (bounds.leaveChoice() && fields.has("lease")) {
      error(
          fields,
          "lease",
          "lease is written, but the cluster chooses its detection",
          "no lease beside detection-least or detection-most: it is four fifths of what is chosen",
          "remove lease");
    }
  }

  private static void notWithin(
      Fields fields, String key, Duration is, String how, Duration limit) {
    error(
        fields,
        key,
        "%s (%s) is %s (%s)".formatted(key, Durations.text(is), how, Durations.text(limit)),
        "five heartbeats, detection-least, detection and detection-most, none shorter than the one"
            + " before",
        "write " + key + ": " + Durations.text(limit));
  }

  /** Told where the time stands, or else {@code detection}, which it depends on. */
  private static void error(
      Fields fields, String key, String message, String expected, String fix) {
    Optional<Yaml> time = fields.take(key).or(() -> fields.take("detection"));
    fields.context.findings.error(
        time.map(Yaml::position).orElse(fields.position()), message, expected, fix);
  }
}

package ha.cli.situation;

import ha.agents.SecretParameters;
import ha.api.ClusterSituation;
import ha.model.ResourceId;
import ha.model.SecretNames;
import ha.model.json.Json;
import ha.model.secret.SecretMasking;
import ha.model.system.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file that {@code hactl simulate --save} writes. It contains no secrets and still produces the
 * same plan, so identifiers are never masked, even if a password is the same word.
 */
final class SavedSituation {
  /** Fields that hold a map whose keys the user chooses. */
  private static final Set<String> USER_MAPS = Set.of("values", "parameters", "attributes");

  private static final Set<String> DIGESTS =
      Set.of("parametersDigest", "restartDigest", "openDigest");

  private static final String FORMER = "/snapshot/formerConfigurations";

  /** No identifier contains these. */
  private static final Pattern FREE_TEXT = Pattern.compile("[\\s=]|://");

  private final SecretMasking masking = new SecretMasking();
  private final JsonNode tree;
  private final boolean masked;

  SavedSituation(ClusterSituation situation) {
    JsonNode original = Json.read(Json.bytes(situation), JsonNode.class);
    tree = original.deepCopy();
    // Alerts do not affect a plan, and their URLs are secrets.
    ((ObjectNode) tree.get("definitions")).putObject("alerts");
    replace(tree.get("definitions"), false, this::learn);
    replace(tree.at(FORMER), false, this::learn);
    replace(tree, false, this::mask);
    for (int i = 0; i < tree.at(FORMER).size(); i++) {
      removeDigests(changedIds(original.at(FORMER).get(i), tree.at(FORMER).get(i)));
    }
    removeDigests(changedIds(original.get("definitions"), tree.get("definitions")));
    masked = !tree.equals(original);
  }

  /** True if anything was masked or left out. */
  boolean isMasked() {
    return masked;
  }

  /** Writes the file with mode 0600, also if it existed with another mode. */
  void write(Path file) throws IOException {
    try (OutputStream out =
        Channels.newOutputStream(
            OwnerOnly.open(
                file,
                StandardOpenOption.WRITE,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING))) {
      if (Files.isRegularFile(file)) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      }
      out.write((Json.pretty(tree) + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  private String learn(String name, String value) {
    if (SecretNames.isSecret(name)) {
      masking.addIfLong(value);
    } else {
      SecretParameters.learn(masking, name, value);
    }
    return value;
  }

  private String mask(String name, String value) {
    return SecretNames.isSecret(name) ? SecretMasking.MASK : masking.masked(value);
  }

  /** Replaces each value of a user's map and each free text; {@code how} gets name and value. */
  private static void replace(JsonNode node, boolean userMap, BinaryOperator<String> how) {
    if (node instanceof ObjectNode object) {
      for (String name : new TreeSet<>(object.propertyNames())) {
        JsonNode value = object.get(name);
        if (!value.isString()) {
          replace(value, USER_MAPS.contains(name) && value.isObject(), how);
        } else if (userMap || FREE_TEXT.matcher(value.asString()).find()) {
          object.put(name, how.apply(name, value.asString()));
        }
      }
    } else {
      node.forEach(element -> replace(element, false, how));
    }
  }

  private static Set<String> changedIds(JsonNode before, JsonNode after) {
    Set<String> ids = new TreeSet<>();
    for (String section : new String[] {"resources", "fenceDevices"}) {
      for (var entry : after.get(section).properties()) {
        if (!entry.getValue().equals(before.get(section).get(entry.getKey()))) {
          ids.addAll(entry.getValue().findValuesAsString("id"));
        }
      }
    }
    return ids;
  }

  /**
   * A digest of the real parameters would allow guessing the secret, and would make the planner
   * restart the resource because its parameters appear to have changed.
   */
  private void removeDigests(Set<String> resources) {
    for (JsonNode operation : tree.get("snapshot").findParents("parametersDigest")) {
      if (resources.contains(new ResourceId(operation.get("resource").asString()).base())) {
        DIGESTS.forEach(digest -> ((ObjectNode) operation).put(digest, ""));
      }
    }
  }
}

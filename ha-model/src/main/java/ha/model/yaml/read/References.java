package ha.model.yaml.read;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads references to resources in constraints: {@code disk}, {@code disk.promoted}, {@code
 * disk.promote}, or a mapping where that is not enough.
 */
record References(ReadContext context) {
  private static final Keys REFERENCE = DefinitionKeys.of("reference");
  private static final List<String> ROLES = Arrays.stream(Role.values()).map(Spelling::of).toList();

  /** Maps each promotion action to its role, and each role to its action. */
  private static final Map<String, String> OTHER_KIND =
      Map.of(
          "promote",
          "promoted",
          "demote",
          "unpromoted",
          "promoted",
          "promote",
          "unpromoted",
          "demote");

  /** The suffixes that a bare name implies. */
  private static final List<String> ALWAYS_MEANT = List.of("start", "started");

  /** The kind of suffix that may follow the name. */
  enum Suffix {
    ROLE,
    ACTION,
    NONE;

    private List<String> words() {
      return switch (this) {
        case ROLE -> ROLES;
        case ACTION -> Constraint.ACTIONS;
        case NONE -> List.of();
      };
    }

    /** The keys that a reference with this kind of suffix may have. */
    private Keys keys() {
      return switch (this) {
        case ROLE -> REFERENCE.without("action");
        case ACTION -> REFERENCE.without("role");
        case NONE -> REFERENCE.without("role").without("action");
      };
    }

    private String key() {
      return Spelling.of(this);
    }
  }

  /** A resource with an optional role or action and an optional instance number. */
  record Target(
      ResourceId resource,
      Optional<String> suffix,
      Optional<Integer> instance,
      SourcePosition position) {
    Optional<Role> role() {
      return suffix.map(word -> Spelling.constant(Role.class, word));
    }
  }

  /** The valid references in a list. A single reference counts as a list of one. */
  List<Target> all(Yaml value, Suffix suffix) {
    return context.each(value, one -> read(one, suffix));
  }

  /** Like {@link #all}, but allows no suffix. */
  List<ResourceId> names(Yaml value) {
    return all(value, Suffix.NONE).stream().map(Target::resource).toList();
  }

  private Optional<Target> read(Yaml value, Suffix suffix) {
    Optional<Target> target =
        value instanceof Yaml.Mapping mapping
            ? mapping(mapping, suffix)
            : context
                .text(value, "a resource name")
                .flatMap(text -> split(text, value.position(), suffix));
    target.ifPresent(found ->
        context.uses.addValue(value.get("resource").orElse(value), found.resource().value()));
    return target;
  }

  private Optional<Target> mapping(Yaml.Mapping mapping, Suffix suffix) {
    Fields fields = context.fields(mapping, "a reference", suffix.keys());
    Optional<String> word = suffix == Suffix.NONE ? Optional.empty() : fields.given(suffix.key());
    Optional<Integer> instance = fields.given("instance").map(Integer::valueOf);
    return fields
        .given("resource")
        .filter(text -> defined(text, mapping.position()))
        .filter(text -> word.isEmpty() || suits(text, word.get(), mapping.position()))
        .map(text -> new Target(new ResourceId(text), word, instance, mapping.position()));
  }

  private Optional<Target> split(String text, SourcePosition position, Suffix suffix) {
    if (hasColon(text, position, suffix)) {
      return Optional.empty();
    }
    int dot = text.lastIndexOf('.');
    boolean whole = dot <= 0 || isTarget(text) || suffix == Suffix.NONE;
    String name = whole ? text : text.substring(0, dot);
    if (whole || !isTarget(name)) {
      String base = whole || suffix.words().contains(text.substring(dot + 1)) ? name : text;
      return defined(base, position)
          ? Optional.of(
              new Target(new ResourceId(base), Optional.empty(), Optional.empty(), position))
          : Optional.empty();
    }
    String word = text.substring(dot + 1);
    if (!suffix.words().contains(word)) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          position,
          "'" + word + "' in '" + text + "' is not a valid " + suffix.key(),
          "one of " + String.join(", ", suffix.words()),
          meant(name, word, suffix));
      return Optional.empty();
    }
    return suits(name, word, position)
        ? Optional.of(
            new Target(new ResourceId(name), Optional.of(word), Optional.empty(), position))
        : Optional.empty();
  }

  /** Reports an error and returns true if the suffix follows a colon, as in Pacemaker. */
  private boolean hasColon(String text, SourcePosition position, Suffix suffix) {
    int colon = text.lastIndexOf(':');
    boolean found = colon > 0 && !isTarget(text) && isTarget(text.substring(0, colon));
    if (found) {
      String name = text.substring(0, colon);
      context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          position,
          "'" + text + "' has a colon after the resource name",
          suffix == Suffix.NONE
              ? "only the name"
              : "the name, optionally followed by a dot and one of "
                  + String.join(", ", suffix.words()),
          meant(name, text.substring(colon + 1), suffix));
    }
    return found;
  }

  /** Suggests a fix for the invalid suffix {@code word}. */
  private String meant(String name, String word, Suffix suffix) {
    if (word.matches("[0-9]{1,9}")) {
      return "write {resource: " + name + ", instance: " + word + "}";
    }
    if (suffix == Suffix.NONE || ALWAYS_MEANT.contains(word.toLowerCase(Locale.ROOT))) {
      return "write " + name;
    }
    return Spelling.nearest(word, suffix.words())
        .or(() -> Optional.ofNullable(OTHER_KIND.get(word)).filter(suffix.words()::contains))
        .map(near -> "write " + name + (applies(name, near) ? "." + near : ""))
        .orElse("");
  }

  private boolean isTarget(String name) {
    return context.names.targets.contains(name);
  }

  /** Reports an error and returns false if the name is undefined. */
  boolean defined(String name, SourcePosition position) {
    boolean known = isTarget(name);
    if (!known) {
      context.findings.error(
          FindingCode.CONFIG_UNDEFINED_NAME,
          position,
          "resource '" + name + "' is not defined",
          "a name that is defined under 'resources' or 'tags'",
          Spelling.meant(name, context.names.targets, "define it under 'resources'"));
    }
    return known && DefinedNames.good(name, 255);
  }

  private boolean applies(String name, String word) {
    return !OTHER_KIND.containsKey(word) || context.names.mayBePromoted(name);
  }

  /** Reports an error and returns false if the role or action cannot apply to the resource. */
  boolean suits(String name, String word, SourcePosition position) {
    boolean good = applies(name, word);
    if (!good) {
      context.findings.error(
          FindingCode.CONFIG_NOT_PROMOTABLE,
          position,
          "'" + name + "' is not promotable, so '" + word + "' never applies to it",
          "a promotable resource",
          "remove '" + word + "', or make " + name + " promotable");
    }
    return good;
  }
}

package ha.model.yaml.syntax;

/** The policy for duplicate keys. */
public enum DuplicateKeys {
  AN_ERROR,
  /** Only a warning, because the first releases accepted duplicates in the daemon's own file. */
  THE_LAST_COUNTS
}

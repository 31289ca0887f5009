package ha.model.yaml.syntax;

/** What a key that is written twice means. */
public enum DuplicateKeys {
  AN_ERROR,
  /** As the first released daemons read their own file: it is only told. */
  THE_LAST_COUNTS
}

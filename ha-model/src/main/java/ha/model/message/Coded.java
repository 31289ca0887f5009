package ha.model.message;

/**
 * An enum constant or a record that is a kind of problem, error or event. Its name is its code, and
 * {@link CodeCatalog} must describe it. Once released, the name does not change.
 */
public interface Coded {
  default Code code() {
    return this instanceof Enum<?> constant ? Code.ofJavaName(constant.name()) : of(getClass());
  }

  /** The code of all records of this type. */
  static Code of(Class<? extends Coded> record) {
    return Code.ofJavaName(record.getSimpleName());
  }
}

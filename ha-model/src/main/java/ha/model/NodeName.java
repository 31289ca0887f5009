package ha.model;

import org.jspecify.annotations.Nullable;

/** The configured name of a node; 1 to 63 characters of {@code [A-Za-z0-9._-]}. */
public record NodeName(String value) implements Name, Comparable<NodeName> {
  public NodeName {
    Name.require("node", value, 63);
  }

  // Faster than the generated method. Names are compared very frequently.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeName(String name) && value.equals(name);
  }

  @Override
  public int hashCode() {
    return value.hashCode();
  }

  @Override
  public int compareTo(NodeName other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}

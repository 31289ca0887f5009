package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.wire.Privilege;
import java.nio.charset.StandardCharsets;

/** An account on a simulated BMC. {@link #toString} omits the password. */
public final class BmcUser {
  private final String name;
  private volatile byte[] password;
  private final Privilege privilege;

  /** Creates an account whose maximum privilege is {@code privilege}. */
  public BmcUser(String name, byte[] password, Privilege privilege) {
    this.name = name;
    this.password = password.clone();
    this.privilege = privilege;
  }

  /** An administrator, for tests. */
  public static BmcUser administrator(String name, String password) {
    return new BmcUser(name, password.getBytes(StandardCharsets.UTF_8), Privilege.ADMINISTRATOR);
  }

  byte[] name() {
    return name.getBytes(StandardCharsets.UTF_8);
  }

  byte[] password() {
    return password;
  }

  /** Changes the password. */
  public void change(byte[] to) {
    password = to.clone();
  }

  Privilege privilege() {
    return privilege;
  }

  @Override
  public String toString() {
    return name + " (" + privilege + ")";
  }
}

package ha.setup;

/** How to reach a server's BMC. */
public record BmcAccess(String address, String account, String password) {
  @Override
  public String toString() {
    return account + "@" + address;
  }
}

package dev.cascade.os.tcp;

/** An IPv4 address, with its first byte highest, and a port. */
public record IpPort(int ip, int port) {
  public static final int ANY = 0;
  public static final IpPort UNBOUND = new IpPort(ANY, 0);

  /** Whether a socket that is bound here gets the packets for a target. */
  public boolean covers(IpPort target) {
    return port == target.port && (ip == ANY || ip == target.ip);
  }
}

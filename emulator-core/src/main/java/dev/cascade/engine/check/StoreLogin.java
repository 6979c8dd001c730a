package dev.cascade.engine.check;

/**
 * The way into a store that a program's own settings give.
 *
 * @param user empty for its kind's usual one
 */
public record StoreLogin(Kind kind, int port, String user, String password) {
  /** The protocols that a story can read, with their usual ports. */
  public enum Kind {
    POSTGRES(5432),
    MYSQL(3306),
    REDIS(6379),
    KAFKA(9092);

    public final int port;

    Kind(int port) {
      this.port = port;
    }
  }

  @Override
  public String toString() {
    return kind + " at " + port;
  }
}

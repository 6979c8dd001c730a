package dev.cascade.models.gossip;

import dev.cascade.node.Disk;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An agent's encryption key and its rules for accepting messages.
 *
 * @param encryption the settings; null for plain text
 */
record Keyring(GossipConfig.@Nullable Encryption encryption) {
  /** The file in which Serf keeps a key that was set after the agent's first start. */
  private static final String FILE = "gossip/keyring";

  /** Returns a keyring with only this key; plain text is neither sent nor accepted. */
  static Keyring of(String key) {
    return new Keyring(new GossipConfig.Encryption(key, true, true));
  }

  /** The ring that was written to a machine's disk; empty if its agent runs as configured. */
  static Optional<Keyring> read(Disk disk) {
    return disk.read(FILE, Keyring.class);
  }

  /** Writes the keyring to a machine's disk, replacing the previous one. */
  void write(Disk disk) {
    disk.write(FILE, this);
  }

  /** Name of the key for outgoing messages; null for plain text. */
  @Nullable String outgoing() {
    return encryption != null && encryption.verifyOutgoing() ? encryption.key() : null;
  }

  /** Whether the agent accepts a message encrypted with this key; null means plain text. */
  boolean accepts(@Nullable String incoming) {
    if (encryption == null || incoming == null) {
      return incoming == null && (encryption == null || !encryption.verifyIncoming());
    }
    return encryption.key().equals(incoming);
  }
}

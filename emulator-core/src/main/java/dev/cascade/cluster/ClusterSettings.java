package dev.cascade.cluster;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Settings for this JVM's membership in a cluster.
 *
 * <p>Any client that can connect can run code here. With keys, only key holders can connect.
 * Without keys, any user of this machine who finds the port and knows the secret can. The default
 * is no secret, because a machine's long-running nodes serve all its users.
 *
 * @param host address to listen on and to be reached at; only a loopback address needs no keys
 * @param port port to listen on; 0 picks a free one
 * @param seed {@code HOST:PORT} of any JVM of the cluster to join; null forms a new cluster
 * @param keys folder that {@code ./cascade node --make-keys} has made; null for connections without
 *     encryption
 * @param secret only JVMs with the same secret can connect to each other; empty for none
 * @param label name by which other JVMs of the cluster can find this one; empty for none
 * @param joinWithin how long {@link Cluster#join} waits for the seed to answer
 * @param notices receives one line for each event: joined, lent, lost, refused
 */
@RecordBuilder
public record ClusterSettings(
    String host,
    int port,
    @Nullable String seed,
    @Nullable Path keys,
    String secret,
    String label,
    Duration joinWithin,
    Consumer<String> notices) {

  private static final Duration JOIN_WITHIN = Duration.ofSeconds(20);

  /** A new cluster on this machine's loopback address. */
  public static ClusterSettings local() {
    return new ClusterSettings("127.0.0.1", 0, null, null, "", "", JOIN_WITHIN, line -> {});
  }

  /** Returns a copy on another address. */
  public ClusterSettings withBind(String newHost, int newPort) {
    return ClusterSettingsCopy.of(this).host(newHost).port(newPort).build();
  }

  /** Returns a copy joining the cluster of this {@code HOST:PORT}. */
  public ClusterSettings withSeed(@Nullable String newSeed) {
    return ClusterSettingsCopy.of(this).seed(newSeed).build();
  }

  /** Returns a copy with encrypted connections. */
  public ClusterSettings withKeys(@Nullable Path newKeys) {
    return ClusterSettingsCopy.of(this).keys(newKeys).build();
  }

  /** Returns a copy for JVMs that share this secret. */
  public ClusterSettings withSecret(String newSecret) {
    return ClusterSettingsCopy.of(this).secret(newSecret).build();
  }

  /** Returns a copy with a random secret, which other JVMs must get from this one. */
  public ClusterSettings withRandomSecret() {
    return withSecret(ClusterKey.random());
  }

  /** Returns a copy with a label. */
  public ClusterSettings withLabel(String newLabel) {
    return ClusterSettingsCopy.of(this).label(newLabel).build();
  }

  /** Returns a copy with another limit for joining. */
  public ClusterSettings withJoinWithin(Duration limit) {
    return ClusterSettingsCopy.of(this).joinWithin(limit).build();
  }

  /** Returns a copy with a receiver of notices. */
  public ClusterSettings withNotices(Consumer<String> newNotices) {
    return ClusterSettingsCopy.of(this).notices(newNotices).build();
  }
}

package dev.cascade.models.pekko.adapter;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.cascade.models.pekko.link.ProgramLink;
import dev.cascade.node.Address;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Points a node's plugins to its store. Only the class in a plugin's section changes, so its event
 * adapters, circuit breaker and other settings stay. {@link StoreHooks} do the same for ids in
 * code.
 */
final class StoreSettings {
  /** The sections for ids in code that have none. */
  static final String SPARE_STATES = "cascade-store.states";

  static final String SPARE_LEASE = "cascade-store.lease";

  private static final String NO_SNAPSHOTS =
      "org.apache.pekko.persistence.snapshot.NoSnapshotStore";
  private static final String LMDB = "org.apache.pekko.cluster.ddata.LmdbDurableStore";

  private static final List<Map.Entry<String, PluginKind>> ID_KEYS =
      List.of(
          Map.entry("pekko.persistence.journal.plugin", PluginKind.JOURNAL),
          Map.entry("pekko.persistence.snapshot-store.plugin", PluginKind.SNAPSHOTS),
          Map.entry("pekko.persistence.state.plugin", PluginKind.STATES),
          Map.entry("pekko.cluster.singleton.use-lease", PluginKind.LEASE),
          Map.entry("pekko.cluster.sharding.use-lease", PluginKind.LEASE),
          Map.entry(
              "pekko.cluster.split-brain-resolver.lease-majority.lease-implementation",
              PluginKind.LEASE));

  private static final List<String> DURABLE_DATA_KEYS =
      List.of(
          "pekko.cluster.distributed-data.durable.store-actor-class",
          "pekko.cluster.sharding.distributed-data.durable.store-actor-class");

  /**
   * The lease's times are those of reference.conf in pekko-lease-kubernetes, which may be absent.
   */
  private static final String DEFAULTS =
      """
      pekko.coordination.lease.kubernetes {
        heartbeat-interval = "", heartbeat-timeout = 120s, lease-operation-timeout = 5s
      }
      %s {}
      %s {}"""
          .formatted(SPARE_STATES, SPARE_LEASE);

  private final ProgramLink link;
  private final @Nullable StoreClient client;

  StoreSettings(ProgramLink link) {
    Address store = link.spec().store();
    this.link = link;
    this.client = store == null ? null : new NodeClient(link, store);
  }

  /** A node without a store runs its own plugins. */
  boolean replacesPlugins() {
    return client != null;
  }

  /** Returns the configuration for a node's ActorSystem. */
  Config adapt(Config config) {
    Config adapted =
        replacesPlugins() ? config.withFallback(ConfigFactory.parseString(DEFAULTS)) : config;
    for (Map.Entry<String, PluginKind> key : ID_KEYS) {
      adapted = overrides(key.getValue(), text(config, key.getKey()), config).withFallback(adapted);
    }
    for (String key : DURABLE_DATA_KEYS) {
      if (text(config, key).equals(LMDB)) {
        adapted =
            adapted.withValue(
                key, ConfigValueFactory.fromAnyRef(PluginKind.PACKAGE + "DiskDurableStore"));
      }
    }
    return adapted;
  }

  /** The keys that replace the plugin with this id; none if it stays. */
  Config overrides(PluginKind kind, String id, Config config) {
    if (id.isEmpty() || !replacesPlugins()) {
      return ConfigFactory.empty();
    }
    String key = id + "." + kind.classKey;
    String original = text(config, key);
    if (original.equals(kind.className) || original.equals(NO_SNAPSHOTS)) {
      return ConfigFactory.empty();
    }
    return ConfigFactory.empty()
        .withValue(kind.classKey, ConfigValueFactory.fromAnyRef(kind.className))
        .atPath(id);
  }

  StoreClient client() {
    if (client == null) {
      throw link.refuse(
          "The plugins of Cascade need a store. Maybe add PekkoStore.entry(\"db\") and PekkoNodes.store(\"db\")?");
    }
    return client;
  }

  private static String text(Config config, String key) {
    return config.hasPath(key) ? config.getString(key) : "";
  }
}

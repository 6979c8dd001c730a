package dev.cascade.models.pekko.adapter;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;

import com.typesafe.config.Config;
import dev.cascade.jvm.hook.Hook;
import org.jspecify.annotations.Nullable;

/** Replaces the plugins whose ids or configurations are given in code. */
public final class StoreHooks {
  private static final String PERSISTENCE = SystemHooks.PEKKO + "persistence/";
  private static final String STATES = PERSISTENCE + "state/DurableStateStoreRegistry.";
  private static final String LEASE = SystemHooks.PEKKO + "coordination/lease/";

  private StoreHooks() {}

  @Hook(
      at = BEFORE,
      of = {
        PERSISTENCE + "Persistence.journalFor",
        PERSISTENCE + "Persistence.journalConfigFor",
        PERSISTENCE + "Persistence.adaptersFor"
      })
  public static Config journal(Object persistence, String id, Config given) {
    return replaced(PluginKind.JOURNAL, id, given);
  }

  @Hook(at = BEFORE, of = PERSISTENCE + "Persistence.snapshotStoreFor")
  public static Config snapshots(Object persistence, String id, Config given) {
    return replaced(PluginKind.SNAPSHOTS, id, given);
  }

  @Hook(at = BEFORE, of = PERSISTENCE + "PersistencePlugin.pluginFor")
  public static Config plugin(Object registry, String id, Config given) {
    return replaced(
        registry.getClass().getSimpleName().equals("PersistenceQuery")
            ? PluginKind.QUERIES
            : PluginKind.STATES,
        id,
        given);
  }

  @Hook(at = BEFORE, of = STATES + "durableStateStoreFor")
  public static String states(Object registry, String id) {
    return withSection(id, StoreSettings.SPARE_STATES);
  }

  @Hook(
      at = BEFORE,
      of = {
        STATES + "getDurableStateStoreFor",
        PERSISTENCE
            + "typed/state/internal/DurableStateSettings$.apply(Lcom/typesafe/config/Config;Ljava/lang/String;"
      })
  public static String states(Object owner, Object first, String id) {
    return states(owner, id);
  }

  @Hook(at = BEFORE, of = LEASE + "scaladsl/LeaseProvider.internalGetLease")
  public static String lease(Object provider, String name, String id) {
    return withSection(id, StoreSettings.SPARE_LEASE);
  }

  @Hook(at = BEFORE, of = LEASE + "LeaseSettings$.apply")
  public static Config leaseSettings(Object factory, Config section) {
    Config given = section.atKey("lease");
    return isReplacing()
        ? Node.current()
            .store
            .overrides(PluginKind.LEASE, "lease", given)
            .withFallback(given)
            .getConfig("lease")
        : section;
  }

  @Hook(at = AFTER, of = PERSISTENCE + "query/PersistenceQuery.getReadJournalFor")
  public static Object readJournal(Object journal, Object queries, @Nullable Class<?> wanted) {
    if (isReplacing() && wanted != null && !wanted.isInstance(journal)) {
      throw Node.current()
          .link()
          .refuse(
              "The store's read journal is no %s. Ask for the interface of a query by persistence id or by tag, such as EventsByTagQuery. Or run the real plugin, in nodes without a store."
                  .formatted(wanted.getName()));
    }
    return journal;
  }

  private static Config replaced(PluginKind kind, String id, Config given) {
    if (!isReplacing()) {
      return given;
    }
    // The configuration may name another class for the default plugin.
    String meant =
        id.isEmpty() && !given.isEmpty()
            ? config()
                .getString(
                    kind == PluginKind.JOURNAL
                        ? "pekko.persistence.journal.plugin"
                        : "pekko.persistence.snapshot-store.plugin")
            : id;
    return Node.current()
        .store
        .overrides(kind, meant, given.isEmpty() ? config() : given.withFallback(config()))
        .withFallback(given);
  }

  /** The section of an id is missing without the plugin's library. */
  private static String withSection(String id, String spare) {
    return isReplacing() && !id.isEmpty() && !config().hasPath(id) ? spare : id;
  }

  private static boolean isReplacing() {
    return Node.current().store.replacesPlugins();
  }

  private static Config config() {
    return Node.current().system().settings().config();
  }
}

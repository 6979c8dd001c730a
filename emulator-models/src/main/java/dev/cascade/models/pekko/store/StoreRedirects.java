package dev.cascade.models.pekko.store;

import com.typesafe.config.Config;
import dev.cascade.engine.agent.Redirect;
import dev.cascade.engine.agent.RedirectedCall;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.models.pekko.jvm.Jvm;
import java.util.List;

/** Replaces the plugins whose ids or configurations are given in code. */
public final class StoreRedirects {
  private static final String PERSISTENCE = "org.apache.pekko.persistence.";
  private static final String LEASE = "org.apache.pekko.coordination.lease.";
  private static final String ID_AND_CONFIG =
      "\\(Ljava/lang/String;Lcom/typesafe/config/Config;\\)";

  public static final List<Redirect> ALL =
      List.of(
          replacing(PluginKind.JOURNAL, "Persistence", "(journalFor|journalConfigFor|adaptersFor)"),
          replacing(PluginKind.SNAPSHOTS, "Persistence", "snapshotStoreFor"),
          replacing(PluginKind.STATES, "state.DurableStateStoreRegistry", "pluginFor"),
          replacing(PluginKind.QUERIES, "query.PersistenceQuery", "pluginFor"),
          withSection(
              PERSISTENCE + "state.DurableStateStoreRegistry",
              "durableStateStoreFor",
              1,
              StoreSettings.SPARE_STATES),
          withSection(
              PERSISTENCE + "state.DurableStateStoreRegistry",
              "getDurableStateStoreFor",
              2,
              StoreSettings.SPARE_STATES),
          withSection(
              PERSISTENCE + "typed.state.internal.DurableStateSettings.",
              "apply\\(Lcom/typesafe/config/Config;Ljava/lang/String;",
              2,
              StoreSettings.SPARE_STATES),
          withSection(
              LEASE + "scaladsl.LeaseProvider", "internalGetLease", 2, StoreSettings.SPARE_LEASE),
          Redirect.everywhere(LEASE + "LeaseSettings.", "apply", StoreRedirects::leaseSettings),
          Redirect.everywhere(
              PERSISTENCE + "query.PersistenceQuery",
              "getReadJournalFor",
              StoreRedirects::checkedReadJournal));

  private StoreRedirects() {}

  /** Redirects a method that takes a plugin's id and further configuration. */
  private static Redirect replacing(PluginKind kind, String owner, String method) {
    return Redirect.everywhere(
        PERSISTENCE + owner,
        method + ID_AND_CONFIG,
        (call, all) -> {
          String id = (String) all[1];
          Config given = (Config) all[2];
          if (id.isEmpty()
              && !given.isEmpty()) { // it may name another class for the default plugin
            id =
                config()
                    .getString(
                        kind == PluginKind.JOURNAL
                            ? "pekko.persistence.journal.plugin"
                            : "pekko.persistence.snapshot-store.plugin");
          }
          all[2] =
              settings()
                  .overrides(kind, id, given.isEmpty() ? config() : given.withFallback(config()))
                  .withFallback(given);
          return call.proceed(all);
        });
  }

  /**
   * Redirects a method that needs the section of an id, which is missing without the plugin's
   * library.
   */
  private static Redirect withSection(String owner, String method, int idIndex, String spare) {
    return Redirect.everywhere(
        owner,
        method,
        (call, all) -> {
          String id = (String) all[idIndex];
          if (!id.isEmpty() && !config().hasPath(id)) {
            all[idIndex] = spare;
          }
          return call.proceed(all);
        });
  }

  private static Object leaseSettings(RedirectedCall call, Object[] all) throws Throwable {
    Config given = ((Config) all[1]).atKey("lease");
    all[1] =
        settings()
            .overrides(PluginKind.LEASE, "lease", given)
            .withFallback(given)
            .getConfig("lease");
    return call.proceed(all);
  }

  private static Object checkedReadJournal(RedirectedCall call, Object[] all) throws Throwable {
    Object journal = call.proceed(all);
    if (all[1] instanceof Class<?> wanted && !wanted.isInstance(journal)) {
      throw Jvm.current()
          .sentry()
          .refuse(
              "The store's read journal is no %s%s. Ask for the interface of a query by persistence id or by tag, such as EventsByTagQuery."
                  .formatted(wanted.getName(), Sentry.place()));
    }
    return journal;
  }

  private static StoreSettings settings() {
    return Jvm.current().part(StoreSettings.class);
  }

  private static Config config() {
    return Jvm.current().system().settings().config();
  }
}

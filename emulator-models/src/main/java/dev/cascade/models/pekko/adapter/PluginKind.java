package dev.cascade.models.pekko.adapter;

/** The kinds of plugins that a store replaces. */
enum PluginKind {
  JOURNAL("journal", "class", "StoreJournal"),
  SNAPSHOTS("snapshot store", "class", "StoreSnapshots"),
  STATES("durable state store", "class", "StoreStates"),
  QUERIES("read journal", "class", "StoreQueries"),
  LEASE("lease", "lease-class", "StoreLease");

  static final String PACKAGE = "dev.cascade.models.pekko.store.plugin.";

  final String noun;
  final String classKey;
  final String className;

  PluginKind(String noun, String classKey, String simpleName) {
    this.noun = noun;
    this.classKey = classKey;
    this.className = PACKAGE + simpleName;
  }
}

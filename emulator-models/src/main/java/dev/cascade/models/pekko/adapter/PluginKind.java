package dev.cascade.models.pekko.adapter;

/** The kinds of plugins that a store replaces. */
enum PluginKind {
  JOURNAL("class", "StoreJournal"),
  SNAPSHOTS("class", "StoreSnapshots"),
  STATES("class", "StoreStates"),
  QUERIES("class", "StoreQueries"),
  LEASE("lease-class", "StoreLease");

  static final String PACKAGE = "dev.cascade.models.pekko.store.plugin.";

  final String classKey;
  final String className;

  PluginKind(String classKey, String simpleName) {
    this.classKey = classKey;
    this.className = PACKAGE + simpleName;
  }
}

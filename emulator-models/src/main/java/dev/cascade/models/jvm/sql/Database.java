package dev.cascade.models.jvm.sql;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The state that all sessions share. */
final class Database {
  final Store store;
  final Locks locks = new Locks();
  final Rewrites rewrites = new Rewrites();
  final Keys keys = new Keys();
  final Map<Integer, Session> sessions = new ConcurrentSkipListMap<>();
  final AtomicInteger lastSessionId = new AtomicInteger();

  Database(Store store) {
    this.store = store;
  }
}

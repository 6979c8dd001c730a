package dev.cascade.models.jvm.sql;

import java.util.List;

/** A lock on something with a name. The names of tables include their schemas. */
record Lock(Kind kind, String name, Mode mode) {
  /** The kinds from DELETED on are only shared: they note what a transaction has done. */
  enum Kind {
    /** The number of an advisory lock. */
    ADVISORY,
    /** A table. Its users share it, and a change of its definition excludes them. */
    TABLE,
    /** A table. Its writers share it, and a new index or foreign key excludes them. */
    WRITTEN,
    /** A row, by one of its unique keys. */
    ROW,
    /** A unique key whose row was written. */
    KEY,
    /** The references to a key. Those who may remove one share it. */
    CHILDREN,
    /** Stands for a session's locks in H2. */
    TRANSACTION,
    /** A dropped table, or a deleted row by a unique key or by its row id. */
    DELETED,
    /** A table in which an update has changed a row id. */
    REKEYED,
    /** A new table, view, index or sequence. */
    CREATED,
    /** A table with a changed definition. */
    ALTERED,
    /** A table whose changed rows H2 has committed early. */
    EXPOSED;

    Lock shared(String name) {
      return new Lock(this, name, Mode.SHARED);
    }

    Lock exclusive(String name) {
      return new Lock(this, name, Mode.EXCLUSIVE);
    }
  }

  /** The modes of row locks in PostgreSQL's manual, section 13.3.2. */
  enum Mode {
    /** FOR KEY SHARE. */
    SHARED,
    /** FOR NO KEY UPDATE. */
    NO_KEY,
    /** FOR UPDATE. */
    EXCLUSIVE
  }

  List<Lock> conflicting() {
    return switch (mode) {
      case SHARED -> List.of(kind.exclusive(name));
      case NO_KEY -> List.of(kind.exclusive(name), this);
      case EXCLUSIVE -> List.of(this, new Lock(kind, name, Mode.NO_KEY), kind.shared(name));
    };
  }
}

package dev.cascade.jvm.story.store;

import java.io.IOException;

/** A kind of server whose data a story reads. */
interface Store {
  /** The name of its {@code StoreLogin.Kind}. */
  String kind();

  /** Whether one of an entry's hosts can tell the data of all. */
  default boolean isCluster() {
    return false;
  }

  /** Reports all data and changes none. A replica reports nothing. */
  void read(Wire wire, Tables tables) throws IOException;

  /** Lets each counter of ids skip another number of values, so that all copies of an id show. */
  default void skipIds(Wire wire) throws IOException {}
}

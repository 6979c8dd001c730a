package dev.cascade.models.etcd;

import dev.cascade.node.Fallible;
import dev.cascade.node.WireMessage;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A member's response; it carries the index of the last change that the member knows. */
public sealed interface EtcdReply extends WireMessage {
  /** Returns the index of the last change. */
  long index();

  /** The requested keys that exist. */
  record Nodes(long index, SortedMap<String, EtcdNode> nodes) implements EtcdReply {
    public Nodes {
      nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    @Override
    public int sizeBytes() {
      int bytes = 0;
      for (Map.Entry<String, EtcdNode> node : nodes.entrySet()) {
        bytes += NODE_BYTES + node.getKey().length() + node.getValue().value().length();
      }
      return bytes;
    }
  }

  /** JSON overhead per key and value: a guess. */
  int NODE_BYTES = 100;

  /** A majority committed the write at this index. */
  record Written(long index) implements EtcdReply {}

  /** A watched key changed. */
  record Changed(long index, String key, String action) implements EtcdReply {}

  /** No watched key changed in the time that the client gave. */
  record NothingChanged(long index) implements EtcdReply {}

  /**
   * The request failed or its result is unknown.
   *
   * @param code as in etcd: 100 no such key, 101 it has changed since, 105 it exists already, 300
   *     no leader or no majority, 401 the history does not reach back so far
   */
  record Failed(long index, int code, String reason) implements EtcdReply, Fallible {
    /** Whether another try, at another member, may do better. */
    public boolean isTrouble() {
      return code == TROUBLE;
    }

    @Override
    public String failure() {
      return isTrouble() ? "unavailable" : "";
    }
  }

  /** There is no such key. */
  int NOT_FOUND = 100;

  /** The key has changed since the expected index. */
  int COMPARE_FAILED = 101;

  /** The key already exists. */
  int EXISTS = 105;

  /** No leader, or no majority. */
  int TROUBLE = 300;

  /** The requested index is older than the retained history. */
  int INDEX_CLEARED = 401;
}

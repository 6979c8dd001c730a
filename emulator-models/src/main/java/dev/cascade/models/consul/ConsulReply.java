package dev.cascade.models.consul;

import dev.cascade.node.Fallible;
import dev.cascade.node.WireMessage;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A server's response. */
public sealed interface ConsulReply extends WireMessage {
  /** 200: the value of a key. */
  record Value(String value) implements ConsulReply {}

  /** 200: keys and values. */
  record Values(SortedMap<String, String> values) implements ConsulReply {
    public Values {
      values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }
  }

  /** 404: there is no such key. */
  record NoSuchKey() implements ConsulReply {}

  /** 200: it was written by a majority. */
  record Done() implements ConsulReply {}

  /** 200 with {@code false}: the lock is held by another session, or was lost just now. */
  record Denied() implements ConsulReply {}

  /**
   * 200: a key and its lock.
   *
   * @param session the session that holds the lock; empty if none does
   */
  record Lock(String value, String session) implements ConsulReply {}

  /** 200: the session that was created. */
  record Session(String id) implements ConsulReply {}

  /** 200: services or nodes, in order. */
  record Names(List<String> names) implements ConsulReply {
    public Names {
      names = List.copyOf(names);
    }
  }

  /** 200: the header {@code X-Consul-Index} of a list, which changes when the list may have. */
  record Index(long index) implements ConsulReply {}

  /** 500: the call failed or its result is unknown. */
  record Failed(String reason) implements ConsulReply, Fallible {
    @Override
    public String failure() {
      return "500";
    }
  }
}

package dev.cascade.engine;

import org.agrona.collections.Long2ObjectHashMap;

/** The inboxes of a shard, by the key of their process's address. */
final class Inboxes {
  private final Long2ObjectHashMap<ProcessInbox> byKey = new Long2ObjectHashMap<>();

  /** Registers an inbox; false if the address has one. */
  boolean open(long key, ProcessInbox inbox) {
    return byKey.putIfAbsent(key, inbox) == null;
  }

  /** Closes the inbox of an address, if it has one. */
  void close(long key) {
    ProcessInbox inbox = byKey.remove(key);
    if (inbox != null) {
      inbox.close();
    }
  }

  /** Offers a parcel to its receiver's inbox; false if there is none, or it does not take it. */
  boolean take(Parcel parcel) {
    if (byKey.isEmpty()
        || !(parcel instanceof Message message)
        || message.kind != Message.Kind.DATAGRAM) {
      return false;
    }
    ProcessInbox inbox = byKey.get(message.toKey);
    return inbox != null && inbox.take(message);
  }

  /** Counts the datagrams that nobody has read yet. */
  long held() {
    return byKey.values().stream().mapToLong(ProcessInbox::size).sum(); // any order will do
  }
}

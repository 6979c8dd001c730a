package dev.cascade.engine;

import dev.cascade.node.Overflow;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Applies the overflow policy of a full mailbox. Under {@link Overflow#BLOCK} the message waits
 * outside and blocks its sender, which handles no messages until there is room. That outside queue
 * is bounded: a sender is blocked by its first waiting message, so only messages sent within one
 * loopback latency can follow.
 */
final class FullMailbox {
  private final Shard shard;
  private final ProcessQueue mailbox;
  private final Overflow rule;
  private final ArrayDeque<Message> outside = new ArrayDeque<>(1);

  FullMailbox(Shard shard, ProcessQueue mailbox, Overflow rule) {
    this.shard = shard;
    this.mailbox = mailbox;
    this.rule = rule;
  }

  /** Applies the overflow policy to a message that found the mailbox full. */
  void meet(Message message) {
    switch (rule) {
      case DROP_NEWEST, REFUSE -> turnAway(message);
      case DROP_OLDEST -> {
        Message oldest = mailbox.pollOldestDroppable();
        if (oldest == null) {
          drop(message);
        } else {
          count(oldest);
          shard.transport().unanswered(oldest);
          mailbox.admit(message);
        }
      }
      case BLOCK -> {
        ProcessQueue sender = shard.localSender(message, mailbox.host());
        if (sender == null || sender == mailbox) {
          drop(message);
        } else {
          mailbox.takeUpConnection(message); // its client gets a reset if the mailbox dies
          message.blockedSender = sender;
          outside.add(message);
          sender.block();
        }
      }
    }
  }

  /** Refuses or drops a message that may neither wait nor take another's place. */
  void turnAway(Message message) {
    if (rule == Overflow.REFUSE) {
      shard.ledger().drop(mailbox, message, "refused");
      shard.transport().refused(message);
    } else {
      drop(message);
    }
  }

  /** Drops a message silently, so that the sender of a request sends it again. */
  void drop(Message message) {
    count(message);
    HostRuntime host = mailbox.host();
    if (host != null && message.connection != null) {
      shard.transport().dropped(host, mailbox, message.connection, message.bill, null);
    }
  }

  private void count(Message message) {
    HostRuntime host = mailbox.host();
    if (host != null && message.connection != null) {
      host.connections().release(mailbox, message.connection);
    }
    shard.ledger().drop(mailbox, message, "full");
  }

  /** Admits waiting messages while there is room. */
  void admit() {
    while (!mailbox.isFull() && !outside.isEmpty()) {
      Message message = outside.remove();
      mailbox.admit(message);
      release(message);
    }
  }

  /** Removes a waiting message and unblocks its sender; used when the mailbox closes. */
  @Nullable Message poll() {
    Message message = outside.poll();
    if (message != null) {
      release(message);
    }
    return message;
  }

  private static void release(Message message) {
    ProcessQueue sender = message.blockedSender;
    message.blockedSender = null;
    if (sender != null) {
      sender.unblock();
    }
  }

  int waitingOutside() {
    return outside.size();
  }
}

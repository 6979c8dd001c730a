package dev.cascade.engine;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.Invariants;
import dev.cascade.engine.check.OperationLog;
import dev.cascade.engine.check.PublishedState;
import dev.cascade.engine.check.Scrutiny;
import dev.cascade.engine.copy.DeepCopy;
import dev.cascade.engine.copy.UncopyableException;
import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.WireMessage;
import dev.cascade.random.Hash64;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Passes what a shard's processes do to invariants, the history, and the drawing of faults. */
public final class Inspection {
  private final Shard shard;
  private final boolean isOnlyShard;
  private final boolean isStrict;
  private final Invariants invariants;
  private final OperationLog operations;
  private @Nullable Cues cues;
  private boolean isClosed;
  private long bytesHash;

  Inspection(Shard shard, Scrutiny scrutiny, boolean isOnlyShard) {
    this.shard = shard;
    this.isOnlyShard = isOnlyShard;
    this.isStrict = scrutiny.isStrict();
    this.invariants =
        new Invariants(
            scrutiny.invariants(),
            watch -> shard.guard().violated(watch.violation(), watch.thrown()));
    this.operations = new OperationLog(shard::nowNanos, this::frozen);
  }

  /** Returns a copy that later changes do not reach; fails the run if there can be none. */
  private Object frozen(Object value) {
    try {
      return DeepCopy.of(value);
    } catch (UncopyableException refused) {
      shard.guard().unsupported(refused.getMessage());
      return value;
    }
  }

  /** Returns a message or a file's content for its next owner: a copy, if the run makes copies. */
  Object handedOver(Object value) {
    return isStrict && value != null ? frozen(value) : value;
  }

  /** Warnings about real calls of plain processes that the agent cannot see. */
  public List<String> unwatchedCalls() {
    return shard.guard().unwatchedCalls();
  }

  public Invariants invariants() {
    return invariants;
  }

  public OperationLog operations() {
    return operations;
  }

  /** Sets the listener, which may pause the engine early. It needs a single shard. */
  public void listen(Cues listener) {
    cues = listener;
  }

  @Nullable Cues cues() {
    return cues;
  }

  void publish(Address process, Object value, BooleanSupplier alive) {
    if (isTesting()) {
      PublishedState state = new PublishedState(shard.nowNanos(), process, frozen(value));
      if (!state.value().equals(value)) {
        shard
            .guard()
            .unsupported(
                "A published %s does not equal its copy, so states cannot be compared. Maybe a record, with a List or a String in place of an array?"
                    .formatted(MessageType.nameOf(value)));
      } else if (invariants.publish(state, alive)) {
        shard.published(state);
        cue(Cues.Kind.EVENT, MessageType.nameOf(value), process, null);
      }
    }
  }

  /** An actor is about to handle a message. */
  void handling(ProcessQueue process) {
    if (isStrict) {
      Supervisors.letErrorsPass(process);
    }
  }

  void ended(ProcessQueue process) {
    if (isTesting()) {
      invariants.ended(Objects.requireNonNull(process.address()), shard.nowNanos());
    }
  }

  private boolean isTesting() {
    return invariants.isActive() && !isClosed && !shard.guard().hasFailed();
  }

  <R> Invocation<R> invoke(
      Address client, SequentialOperation<?, R> operation, BooleanSupplier alive) {
    if (!isOnlyShard) {
      shard
          .guard()
          .unsupported(
              client
                  + " records operations, which needs all hosts on one thread. Maybe --shards 1, and no --jvms or --cluster?");
    }
    return operations.invoke(client, operation, alive);
  }

  /** Chains each {@link WireMessage#bytesHash}; 0 without a schedule, which every search has. */
  public long bytesHash() {
    return bytesHash;
  }

  void sent(Message message) {
    if (shard instanceof ExploringShard && message.payload instanceof WireMessage wire) {
      long hash = wire.bytesHash();
      bytesHash = hash == 0 ? bytesHash : Hash64.combine(bytesHash, hash);
    }
    if (cues != null && message.from != null && message.payload instanceof WireMessage wire) {
      Caption caption = wire.caption();
      if (caption != null && caption.role() == Caption.Role.HIDDEN) {
        return;
      }
      String type = MessageType.nameOf(wire);
      cue(
          Cues.Kind.SEND,
          wire.subject().isEmpty() ? type : type + wire.subject(),
          message.from,
          message.to());
    }
  }

  void cue(Cues.Kind kind, String label, Address process, @Nullable Address receiver) {
    if (cues != null) {
      cues.on(shard.nowNanos(), kind, label, process, receiver);
      shard.pauseAt(cues.pauseAtNanos());
    }
  }

  /** The run is over; its processes end unobserved. */
  void close() {
    isClosed = true;
    cues = null;
  }
}

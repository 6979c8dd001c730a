package dev.cascade.models.pekko;

import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.models.pekko.adapter.Node;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One node from its start to its end, for the drivers and stubs of a test. Use it only inside that
 * node: in its actors, and in the tasks that are given here.
 */
public interface PekkoNode {
  /**
   * The node in which the calling code runs.
   *
   * @throws IllegalStateException outside a node
   */
  static PekkoNode current() {
    return new RunningNode(Node.current());
  }

  /** Its host, such as {@code bank-2}; also the host name of its Pekko address. */
  String name();

  /** The number in that name. */
  int number();

  /** The entry that formed its cluster, after which Cascade names the ActorSystem. */
  String cluster();

  /** Emulated time since the start of the run. */
  Duration now();

  /** Its system, which is also the reference of its guardian. */
  <M> ActorSystem<M> system();

  /** Runs a task later, unless the node ends first. */
  void after(Duration delay, Runnable task);

  /** Runs a task after each interval, until the node ends. */
  void every(Duration interval, Runnable task);

  /** See {@link Env#publish}. */
  void publish(Object state);

  /** Whether clients should begin no more work; see {@code Env.isEnding}. */
  boolean isEnding();

  /** See {@link Env#invoke(SequentialOperation)}. */
  <R> Invocation<R> invoke(SequentialOperation<?, R> operation);

  /** See {@link Env#invoke(String)}. */
  Invocation<Object> invoke(String operation);

  /** Sends a request to a process of another entry, such as the stub of a database. */
  CompletionStage<Outcome> request(
      Address to, Function<ReplyTo, ? extends WireRequest> request, Duration timeout);

  /** The files of its host, which outlive it. */
  Disk disk();
}

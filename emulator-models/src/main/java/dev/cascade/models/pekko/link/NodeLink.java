package dev.cascade.models.pekko.link;

import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** A node's runtime, for code inside that node. */
public interface NodeLink {
  /** Artery's default port, which every node uses. */
  int ARTERY_PORT = 17355;

  NodeSpec spec();

  NodeEvents events();

  Frames frames();

  /** Whether the node is a JVM program. */
  boolean isIsolated();

  /** Further keys of Pekko's configuration that the runtime needs. */
  String settings();

  /** Returns a rising number, for a runtime that orders actors by their newest messages. */
  long stamp();

  /** The time since the start of the run. */
  long runNanos();

  /** The node's wall clock. */
  long epochMillis();

  /** Gives code of the test a thread; its exception fails the run. */
  void execute(Runnable task);

  /** The same after some time. */
  void after(long nanos, Runnable task);

  /** Sends a request; the consumer must not wait. */
  void request(
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration timeout,
      Consumer<Outcome> then);

  void publish(Object state);

  <R> Invocation<R> invoke(SequentialOperation<?, R> operation);

  Invocation<Object> invoke(String operation);

  boolean isEnding();

  Disk disk();

  /** Fails the run if a failed assertion is about to be swallowed. */
  void reportAssertion(Throwable thrown);

  /** Ends the run without a verdict, and returns an exception for the caller to throw. */
  RuntimeException refuse(String reason);

  /** The user's line in brackets; empty if a refusal shows the stack anyway. */
  String place();
}

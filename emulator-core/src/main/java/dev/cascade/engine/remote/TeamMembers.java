package dev.cascade.engine.remote;

import dev.cascade.engine.EngineSettings;
import dev.cascade.engine.Entry;
import dev.cascade.engine.Gathered;
import dev.cascade.engine.Instruments;
import dev.cascade.engine.Order;
import dev.cascade.engine.OrderedFailure;
import dev.cascade.engine.ShardGroup;
import dev.cascade.engine.Values;
import dev.cascade.engine.Watchdog;
import dev.cascade.engine.parallel.ShardLayout;
import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import dev.cascade.mesh.OutBytes;
import dev.cascade.random.Hash64;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinator's view of a run's JVMs, valid until one is lost. Most runs use only this JVM;
 * each order is then a plain method call.
 */
public final class TeamMembers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TeamMembers.class);
  private static final int DONE = 0;
  private static final int DEFECT = 1;

  private final @Nullable Mesh mesh;
  private final ShardLayout layout;
  private final ShardGroup here;
  private final List<Gathered> gathered = new ArrayList<>();
  private final List<Order.Command> unsent = new ArrayList<>();
  private boolean isGathered = true;

  /**
   * Builds the shards in all JVMs.
   *
   * @param found a mesh with the others, each of which {@link #serve serves}; null if there are
   *     none
   * @param shares as many as there are JVMs
   */
  TeamMembers(
      EngineSettings settings,
      List<Entry> entries,
      Instruments instruments,
      Duration patience,
      @Nullable Mesh found,
      Shares shares) {
    int size = shares.shards().size();
    mesh = size == 1 ? null : found;
    layout = shares.layout(settings, entries);
    for (int member = 1; member < size; member++) {
      mesh().send(member, Values.write(shares, Shares.class));
    }
    here = new ShardGroup(settings, layout, entries, instruments, patience, mesh);
  }

  /** Runs a share of a run in this JVM for a coordinator in another, until that one ends it. */
  public static void serve(
      Mesh mesh, EngineSettings settings, List<Entry> entries, Instruments instruments) {
    try (mesh) { // always close it, so that no peer keeps waiting for this JVM
      Shares shares = Values.read(mesh.receive(0), Shares.class);
      ShardLayout layout = shares.layout(settings, entries);
      try (ShardGroup group =
          new ShardGroup(settings, layout, entries, instruments, Watchdog.PATIENCE, mesh)) {
        while (true) {
          mesh.send(0, obey(mesh.receive(0), group));
        }
      }
    }
  }

  /** Performs an order; the answer starts with a status code. */
  private static byte[] obey(byte[] message, ShardGroup group) {
    OutBytes out = new OutBytes();
    try {
      Order<?> order = Values.read(message, Order.class);
      byte[] answer = perform(order, group);
      out.number(DONE);
      out.bytes(answer);
    } catch (MeshBrokenException broken) {
      throw broken;
    } catch (RuntimeException defect) {
      // A coordinator that waits for a window never reads this answer, and takes the JVM as lost.
      LOG.error("This JVM could not do its part of the run.", defect);
      out.number(DEFECT);
      out.bytes(Values.write(defect, Throwable.class));
    }
    return out.take();
  }

  private static <A extends Record> byte[] perform(Order<A> order, ShardGroup group) {
    return Values.write(order.perform(group), order.answer());
  }

  int size() {
    return layout.members();
  }

  boolean hasDirectWindows() {
    return mesh != null && mesh.hasDirectWindows();
  }

  ShardLayout layout() {
    return layout;
  }

  /** This JVM's shards. */
  ShardGroup here() {
    return here;
  }

  // ---- orders

  /**
   * Runs all events before a time, or until a shard fails. The other JVMs' answers include their
   * metrics and records.
   */
  List<Order.Rest> run(long untilNanos, int requestsKept) {
    sendOthers(new Order.Run(untilNanos, requestsKept, true));
    List<Order.Rest> rests = new ArrayList<>();
    rests.add(new Order.Run(untilNanos, requestsKept, false).perform(here));
    for (int member = 1; member < size(); member++) {
      rests.add(receive(member, Order.Rest.class));
    }
    rests.forEach(TeamMembers::placed);
    for (Order.Rest rest : rests) {
      if (rest.gathered() != null) {
        gathered.add(rest.gathered());
      }
    }
    isGathered = true;
    return rests;
  }

  /** Applies an action to the emulated world, on one host or in all shards. */
  Order.Done perform(Order.Deed deed) {
    isGathered = false;
    if (deed instanceof Order.Command command && memberOf(command.host()) != 0) {
      unsent.add(command);
      return new Order.Done(null, true);
    }
    if (deed instanceof Order.OnHost onHost) {
      return ask(onHost.host(), onHost);
    }
    OrderedFailure failed = null;
    for (Order.Done done : all(deed)) {
      failed = OrderedFailure.first(failed, done.failed());
    }
    return new Order.Done(failed, true);
  }

  /** Takes what the other JVMs measured and recorded since the last call. */
  List<Gathered> takeGathered() {
    if (!isGathered) {
      Order.Gather order = new Order.Gather();
      sendOthers(order);
      for (int member = 1; member < size(); member++) {
        gathered.add(receive(member, order.answer()));
      }
      isGathered = true;
    }
    List<Gathered> taken = List.copyOf(gathered);
    gathered.clear();
    return taken;
  }

  /** Asks the JVM that runs a host. */
  <A extends Record> A ask(String host, Order<A> order) {
    int member = memberOf(host);
    if (member == 0) {
      return placed(order.perform(here));
    }
    sendCommands();
    mesh().send(member, Values.write(order, Order.class));
    return placed(receive(member, order.answer()));
  }

  /** Asks all JVMs at once; this one's answer is the first. */
  <A extends Record> List<A> all(Order<A> order) {
    sendOthers(order);
    List<A> answers = new ArrayList<>();
    answers.add(order.perform(here));
    for (int member = 1; member < size(); member++) {
      answers.add(receive(member, order.answer()));
    }
    answers.forEach(TeamMembers::placed);
    return answers;
  }

  private int memberOf(String host) {
    return layout.memberOf(layout.shardOf(Hash64.of(host)));
  }

  /**
   * Sends the commands that were held back, ahead of another order. A step may have one for each of
   * thousands of hosts, and needs no answer: a failure shows in the next one too.
   */
  private void sendCommands() {
    if (!unsent.isEmpty()) {
      Order.Commands commands = new Order.Commands(List.copyOf(unsent));
      unsent.clear();
      all(commands);
    }
  }

  private void sendOthers(Order<?> order) {
    sendCommands();
    if (size() > 1) {
      byte[] message = Values.write(order, Order.class);
      for (int member = 1; member < size(); member++) {
        mesh().send(member, message);
      }
    }
  }

  private <A extends Record> A receive(int member, Class<A> answer) {
    InBytes in = new InBytes(mesh().receive(member));
    if (in.number() == DEFECT) {
      throw new IllegalStateException(
          "The JVM (%s) could not do its part of the run.".formatted(mesh().name(member)),
          Values.read(in.bytes(), Throwable.class));
    }
    return Values.read(in.bytes(), answer);
  }

  private Mesh mesh() {
    return Objects.requireNonNull(mesh, "without a mesh there is no other JVM to ask");
  }

  /**
   * Signals that a message was faster than the shard layout allows; the run needs another layout.
   */
  static final class MisplacedException extends RuntimeException {}

  private static <A> A placed(A answer) {
    OrderedFailure failed =
        answer instanceof Order.Rest rest
            ? rest.failed()
            : answer instanceof Order.Done done ? done.failed() : null;
    if (failed != null && failed.misplaced()) {
      throw new MisplacedException();
    }
    return answer;
  }

  /** Ends the run in all JVMs. */
  @Override
  public void close() {
    if (mesh != null) {
      mesh.close();
    }
    here.close();
  }
}

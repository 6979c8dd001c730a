package dev.cascade.cluster;

import dev.cascade.cluster.Envelope.Chunk;
import dev.cascade.cluster.Envelope.Finished;
import dev.cascade.cluster.Envelope.Hello;
import dev.cascade.cluster.Envelope.Read;
import dev.cascade.cluster.Envelope.Ready;
import dev.cascade.cluster.Envelope.Sent;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A mesh whose members are JVMs of a cluster. */
final class ClusterMesh implements Mesh {
  private static final long GREET_EVERY_MILLIS = 50;

  private final long id;
  private final int self;
  private final boolean isLocal;
  private final List<String> addresses;
  private final List<String> names;
  private final List<Lane> lanes = new ArrayList<>();
  private final BiConsumer<String, Envelope> post;
  private final List<Runnable> endings = new ArrayList<>();
  private final SortedSet<Integer> met = new TreeSet<>();
  private final Semaphore answers = new Semaphore(0);
  private @Nullable String ended;

  /**
   * Creates this JVM's end.
   *
   * @param addresses all members' addresses, in member order
   * @param isLocal whether all members are on this machine, and need no encryption
   * @param post sends an envelope to an address
   */
  ClusterMesh(
      long id,
      int self,
      List<String> addresses,
      List<String> names,
      boolean isLocal,
      BiConsumer<String, Envelope> post) {
    this.id = id;
    this.self = self;
    this.isLocal = isLocal;
    this.addresses = addresses;
    this.names = names;
    this.post = post;
    for (int i = 0; i < names.size(); i++) {
      lanes.add(new Lane(names.get(i), wireTo(addresses.get(i))));
    }
  }

  private Lane.Wire wireTo(String address) {
    return new Lane.Wire() {
      @Override
      public void chunk(long number, boolean isLast, Slice bytes) {
        post.accept(address, new Chunk(id, self, number, isLast, bytes));
      }

      @Override
      public void read(long chunks) {
        post.accept(address, new Read(id, self, chunks));
      }
    };
  }

  long id() {
    return id;
  }

  List<String> addresses() {
    return addresses;
  }

  @Override
  public int self() {
    return self;
  }

  @Override
  public int size() {
    return names.size();
  }

  @Override
  public String name(int member) {
    return names.get(member);
  }

  @Override
  public void send(int to, byte[] message) {
    other(to).send(message);
  }

  @Override
  public byte[] receive(int from) {
    return other(from).receive();
  }

  @Override
  public Mesh forWindows() {
    return isLocal ? new DirectMesh(this) : this;
  }

  @Override
  public boolean hasDirectWindows() {
    return isLocal;
  }

  boolean hasUnread(int from) {
    return other(from).hasUnread();
  }

  /** Returns the reason for the end, to be thrown. */
  synchronized MeshBrokenException broken() {
    return new MeshBrokenException(String.valueOf(ended));
  }

  private Lane other(int member) {
    if (member == self) {
      throw new IllegalArgumentException("Member (%d) is this JVM itself.".formatted(member));
    }
    return lanes.get(member);
  }

  @Override
  public void close() {
    end(names.get(self) + " has ended the work.");
  }

  /** Registers an action to run once when this member's part ends, or now if it has ended. */
  void onEnd(Runnable action) {
    synchronized (this) {
      if (ended == null) {
        endings.add(action);
        return;
      }
    }
    action.run();
  }

  synchronized boolean hasEnded() {
    return ended != null;
  }

  /** Ends the mesh here and tells the other members why. The first reason counts. */
  void end(String why) {
    synchronized (this) {
      if (ended != null) {
        return;
      }
      ended = why;
      // Notify peers before a local thread sees the end and invites them to the next mesh.
      tellOthers(new Envelope.Ended(id, why));
    }
    lanes.forEach(lane -> lane.end(why));
    endings.forEach(Runnable::run);
  }

  /** Finishes this member's work successfully; the others can still read its messages. */
  void finish() {
    synchronized (this) {
      if (ended != null) {
        return;
      }
      ended = names.get(self) + " has ended its work.";
    }
    for (int i = 0; i < lanes.size(); i++) {
      if (i != self) {
        post.accept(addresses.get(i), new Finished(id, self, lanes.get(i).sent()));
      }
    }
    endings.forEach(Runnable::run);
  }

  /**
   * Greets the other workers until each has answered, then tells the coordinator. Artery drops the
   * first messages to or from a JVM that has started again since they last met.
   */
  void meet() {
    for (int i = 1; i < size(); i++) {
      while (i != self && !hasMet(i)) {
        post.accept(addresses.get(i), new Hello(id, self, false));
        awaitAnswer();
      }
    }
    post.accept(addresses.get(0), new Ready(id, self));
  }

  private synchronized boolean hasMet(int member) {
    return ended != null || met.contains(member);
  }

  private void awaitAnswer() {
    try {
      // The result is irrelevant: the caller checks which members are missing.
      boolean unused = answers.tryAcquire(GREET_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new MeshBrokenException("The thread was interrupted while it waited for a member.");
    }
  }

  private void greeted(Hello hello) {
    if (!hello.isAnswer()) {
      post.accept(addresses.get(hello.from()), new Hello(id, self, true));
      return;
    }
    synchronized (this) {
      met.add(hello.from());
    }
    answers.release();
  }

  /** Lets the others see whether the last message to them was lost. */
  void tellSent() {
    for (int i = 0; i < lanes.size(); i++) {
      if (i != self) {
        post.accept(
            addresses.get(i),
            new Sent(id, self, lanes.get(i).sent(), i == 0 ? addresses.get(self) : ""));
      }
    }
  }

  private void tellOthers(Envelope envelope) {
    for (int i = 0; i < addresses.size(); i++) {
      if (i != self) {
        post.accept(addresses.get(i), envelope);
      }
    }
  }

  /** Ends the mesh because a member is gone, unless that one has done its work before. */
  void lost(int member, String why) {
    if (!lanes.get(member).hasPeerFinished()) {
      end("%s %s.".formatted(names.get(member), why));
    }
  }

  /** Handles an envelope from another member. */
  void arrived(Envelope envelope) {
    if (envelope instanceof Chunk chunk) {
      if (!lanes.get(chunk.from()).arrived(chunk)) {
        endOfLoss(chunk.from());
      }
    } else if (envelope instanceof Hello hello) {
      greeted(hello);
    } else if (envelope instanceof Read read) {
      lanes.get(read.from()).readByPeer(read.chunks());
    } else if (envelope instanceof Sent sent) {
      requireReceived(sent.from(), sent.chunks());
    } else if (envelope instanceof Finished finished) {
      requireReceived(finished.from(), finished.chunks());
      lanes.get(finished.from()).peerHasFinished();
    } else if (envelope instanceof Envelope.Ended end) {
      end(end.why());
    }
  }

  private void requireReceived(int from, long chunks) {
    if (!lanes.get(from).hasReceived(chunks)) {
      endOfLoss(from);
    }
  }

  private void endOfLoss(int from) {
    end("A message from %s to %s was lost.".formatted(names.get(from), names.get(self)));
  }
}

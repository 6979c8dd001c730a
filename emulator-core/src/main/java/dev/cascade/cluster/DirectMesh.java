package dev.cascade.cluster;

import static java.util.Objects.requireNonNull;

import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import dev.cascade.mesh.OutBytes;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects the members of a mesh on one machine by sockets that a single thread writes and reads
 * itself. Artery's streams, and waking their thread, cost as much as the events of a short window.
 * The cluster still notices losses, and the sockets close when its mesh ends.
 */
final class DirectMesh implements Mesh {
  static final String HOST = "127.0.0.1";

  /** Longer than the cluster takes to notice a loss. */
  private static final int PATIENCE_MILLIS = 10_000;

  private static final int SLEEP_MILLIS = 1_000;

  /** Longer than most short windows. */
  private static final long SPIN_NANOS = 300_000;

  /** After so many spins in vain, the peer is busy or has no core: only some waits spin. */
  private static final int MISSES_MAX = 3;

  private static final int SPIN_EVERY = 32;

  private final ClusterMesh base;
  private final Map<Integer, DirectLink> links = new TreeMap<>();
  private final Selector selector;
  private final boolean hasCores;
  private long misses;

  /** Connects to all other members, which must do the same. */
  DirectMesh(ClusterMesh base) {
    this.base = base;
    this.hasCores = base.size() <= Runtime.getRuntime().availableProcessors();
    try {
      selector = owned(Selector.open());
      for (int member = 0; member < base.size(); member++) {
        if (member != base.self()) {
          links.put(
              member,
              new DirectLink(member < base.self() ? connect(member) : accept(member), selector));
        }
      }
      selector.selectNow(); // only that releases the ports of closed listeners

    } catch (IOException | ClosedSelectorException | CancelledKeyException failed) {
      throw broken(failed);
    }
  }

  /** Listens until a member has connected, and has shown a password that only it was sent. */
  private SocketChannel accept(int member) throws IOException {
    try (ServerSocketChannel listener = owned(ServerSocketChannel.open())) {
      listener.bind(loopback(0));
      byte[] password = ClusterKey.random().getBytes(StandardCharsets.UTF_8);
      OutBytes invitation = new OutBytes();
      invitation.number(listener.socket().getLocalPort());
      invitation.bytes(password);
      base.send(member, invitation.take());
      listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
      while (true) {
        SocketChannel channel = listener.accept();
        if (channel == null) {
          await(member);
        } else if (shows(channel, password)) {
          return owned(channel);
        } else {
          channel.close();
        }
      }
    }
  }

  @SuppressWarnings(
      "AddressSelection") // a literal, which is the same in all JVMs whatever they prefer
  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(HOST, port);
  }

  private static boolean shows(SocketChannel channel, byte[] password) {
    try {
      channel.socket().setSoTimeout(PATIENCE_MILLIS);
      return MessageDigest.isEqual(
          password, channel.socket().getInputStream().readNBytes(password.length));
    } catch (IOException silent) {
      return false;
    }
  }

  private SocketChannel connect(int member) throws IOException {
    InBytes invitation = new InBytes(base.receive(member));
    SocketChannel channel = owned(SocketChannel.open());
    channel.connect(loopback((int) invitation.number()));
    channel.write(ByteBuffer.wrap(invitation.bytes()));
    return channel;
  }

  private <C extends Closeable> C owned(C resource) {
    base.onEnd(
        () -> {
          try {
            resource.close();
          } catch (IOException unusable) {
            // nothing is left to do with it
          }
        });
    return resource;
  }

  @Override
  public int self() {
    return base.self();
  }

  @Override
  public int size() {
    return base.size();
  }

  @Override
  public String name(int member) {
    return base.name(member);
  }

  @Override
  public void send(int to, byte[] message) {
    DirectLink target = requireNonNull(links.get(to));
    ByteBuffer frame = DirectLink.frame(message);
    try {
      while (!target.write(frame)) {
        // The others may be stuck in a send too. They cannot get further ahead than one window.
        for (DirectLink link : links.values()) {
          link.fill();
          link.wakeOn(SelectionKey.OP_READ | (link == target ? SelectionKey.OP_WRITE : 0));
        }
        await(to);
      }
    } catch (IOException | ClosedSelectorException | CancelledKeyException failed) {
      throw broken(failed);
    }
  }

  @Override
  public byte[] receive(int from) {
    DirectLink source = requireNonNull(links.get(from));
    try {
      if (base.hasEnded()) {
        throw base.broken();
      }
      byte[] message = spin(source);
      while (message == null) {
        for (DirectLink link : links.values()) {
          link.wakeOn(link == source ? SelectionKey.OP_READ : 0);
        }
        await(from);
        message = source.poll();
      }
      return message;
    } catch (IOException | ClosedSelectorException | CancelledKeyException failed) {
      throw broken(failed);
    }
  }

  private byte @Nullable [] spin(DirectLink source) throws IOException {
    byte[] message = source.poll();
    if (message == null && hasCores) {
      if (misses < MISSES_MAX || misses % SPIN_EVERY == 0) {
        long begunNanos = System.nanoTime();
        while (message == null && System.nanoTime() - begunNanos < SPIN_NANOS) {
          message = source.poll();
        }
      }
      misses = message == null ? misses + 1 : 0;
    }
    return message;
  }

  /** Sleeps until a socket is ready; ends the mesh if the member has turned to something else. */
  private void await(int member) throws IOException {
    boolean hasGoneOn = base.hasUnread(member); // as after a defect in the middle of a run
    int ready = selector.select(key -> {}, SLEEP_MILLIS);
    if (Thread.currentThread().isInterrupted()) {
      throw new MeshBrokenException("The thread was interrupted while it waited for a member.");
    }
    if (hasGoneOn && ready == 0) {
      base.end(name(member) + " has broken off its part of the run.");
      throw base.broken();
    }
  }

  /** Waits for the cluster's reason, which names the JVM that was lost. */
  private MeshBrokenException broken(Exception failed) {
    CountDownLatch ended = new CountDownLatch(1);
    base.onEnd(ended::countDown);
    try {
      boolean unused = ended.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    base.end("A connection of %s has failed (%s).".formatted(name(self()), failed));
    return base.broken();
  }

  @Override
  public void close() {
    base.close();
  }
}

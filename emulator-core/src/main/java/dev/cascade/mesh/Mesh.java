package dev.cascade.mesh;

/**
 * The JVMs that share one piece of work, each connected to each. Members are numbered from 0, which
 * is the JVM that asked for the work. Messages between two members arrive whole, once and in the
 * order of sending, or the mesh breaks for all of them.
 */
public interface Mesh extends AutoCloseable {
  /** This JVM's number. */
  int self();

  /** Number of members, this one included. */
  int size();

  /** Returns a member's readable name: host, port and process ID. */
  String name(int member);

  /**
   * Sends a message of any size to another member; the bytes must not be changed afterwards. Waits
   * while that member has too many unread messages.
   *
   * @throws MeshBrokenException if a member was lost or the mesh was closed
   */
  void send(int to, byte[] message);

  /**
   * Takes the next message from another member; waits until there is one.
   *
   * @throws MeshBrokenException if a member was lost or the mesh was closed, even if messages are
   *     left
   */
  byte[] receive(int from);

  /**
   * Returns the fastest way to the same members for one thread at a time; it ends with this mesh.
   * All members call it at the same point of their work.
   *
   * @throws MeshBrokenException if a member was lost or the mesh was closed
   */
  default Mesh forWindows() {
    return this;
  }

  /** Whether {@link #forWindows} connects the members by sockets of their own. */
  default boolean hasDirectWindows() {
    return false;
  }

  /**
   * Ends the work for all members: pending and later sends and receives throw a {@link
   * MeshBrokenException}.
   */
  @Override
  void close();
}

package dev.cascade.node;

import java.util.List;
import java.util.Optional;

/**
 * The files of a {@link Disk} behind a page cache: a change is visible at once, and safe only after
 * a sync. When the host crashes, each file keeps a prefix of its unsynced changes, drawn from the
 * seed and independent of other files; in more than half of all crashes it keeps none. A single
 * change is never torn. The end of a process, or a clean shutdown of the host, loses nothing.
 *
 * <p>Time alone makes no change safe. The cache holds 65,536 changes, and then writes the oldest
 * back. A sync takes 2 ms, which is a guess, plus {@link Env#diskLatency}. As syncfs(2), it covers
 * all files of this lifetime, whichever process changed them.
 *
 * @param <C> the process's message type
 */
public interface BufferedDisk<C> {
  /** Writes a file, replacing any previous content. */
  void write(String file, Object value);

  /** Returns the file's content, synced or not, or empty if the file does not exist. */
  <T> Optional<T> read(String file, Class<T> type);

  /**
   * Adds a record to a log, which is created if it does not exist. A log is a file that holds a
   * {@link List}: to truncate it, {@link #write} the records that remain.
   *
   * @throws IllegalArgumentException if the file holds something else
   */
  void append(String file, Object record);

  /**
   * Returns the records of a log, synced or not, oldest first; none if the file does not exist.
   *
   * @throws IllegalArgumentException if the file holds no log
   */
  <T> List<T> records(String file, Class<T> type);

  /** Removes a file, if there is one. A crash may undo this like any other change. */
  void delete(String file);

  /** The names of all files, in order. */
  List<String> files();

  /**
   * Starts a sync. At its end, the changes made before this call are safe, and the message is put
   * into this actor's mailbox, even if that is full. Syncs end in the order of their calls.
   *
   * @throws IllegalStateException if the host has 524,288 syncs under way
   */
  void sync(C whenSafe);

  /**
   * Syncs inline: all changes so far are safe on return. The rest of this turn is not delayed; the
   * actor's thread is busy for the time of a sync before it takes its next message. A crash in that
   * time interrupts the sync, unless the host has sent, written, published or recorded anything
   * since the call. A search also crashes the host right before the call, whatever follows it.
   */
  void sync();
}

package dev.cascade.models.files;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes whole files for one process, one system call at a time. Callbacks run in a turn
 * of that process.
 *
 * @param <C> message type of the process
 */
public final class FileClient<C> {
  /** Computes the new contents from the old; empty to skip the write. */
  public interface Change {
    Optional<String> of(String contents);
  }

  private final Env<C> env;
  private final Address files;
  private final DiskConfig disk;
  private final Function<Runnable, C> later;

  /**
   * Creates a client of the local host's file system.
   *
   * @param later wraps a callback in a message that makes the process run it
   */
  public FileClient(Env<C> env, DiskConfig disk, Function<Runnable, C> later) {
    this.env = env;
    this.files = Address.of(env.host().name(), FileSystem.PROCESS);
    this.disk = disk;
    this.later = later;
  }

  /**
   * Reads a file block by block, until a short read.
   *
   * @param locked whether to hold a shared lock
   * @param then receives the contents; empty on failure
   */
  public void read(String path, boolean locked, Consumer<Optional<String>> then) {
    new Task(path, locked, then).begin(false, task -> task.read(task::end));
  }

  /**
   * Reads a file, applies a change and writes the result.
   *
   * @param locked whether to hold an exclusive lock throughout
   * @param then receives the written contents; empty on failure or if the write was skipped
   */
  public void update(
      String path, boolean locked, WriteBy by, Change change, Consumer<Optional<String>> then) {
    new Task(path, locked, then)
        .begin(
            true,
            task ->
                task.read(
                    read -> {
                      Optional<String> changed = read.flatMap(change::of);
                      if (changed.isEmpty()) {
                        task.end(changed);
                      } else if (by == WriteBy.RENAME) {
                        task.replace(changed.get());
                      } else {
                        task.overwrite(changed.get());
                      }
                    }));
  }

  /** One read or update of a file. */
  private final class Task {
    private final String path;
    private final boolean locked;
    private final Consumer<Optional<String>> then;

    Task(String path, boolean locked, Consumer<Optional<String>> then) {
      this.path = path;
      this.locked = locked;
      this.then = then;
    }

    void begin(boolean exclusive, Consumer<Task> work) {
      if (locked) {
        call(to -> new FileCall.Lock(path, exclusive, to), granted -> work.accept(this));
      } else {
        work.accept(this);
      }
    }

    void end(Optional<String> result) {
      if (locked) {
        ask(to -> new FileCall.Unlock(path, to), unlocked -> then.accept(result));
      } else {
        then.accept(result);
      }
    }

    void read(Consumer<Optional<String>> next) {
      call(
          to -> new FileCall.Open(path, false, to),
          reply -> readOn(opened(reply), new StringBuilder(), next));
    }

    private void readOn(long file, StringBuilder read, Consumer<Optional<String>> next) {
      int offset = read.length();
      call(
          to -> new FileCall.Read(file, offset, disk.blockSize(), to),
          reply -> {
            String bytes = ((FileReply.Bytes) reply).bytes();
            read.append(bytes);
            if (bytes.length() == disk.blockSize()) {
              readOn(file, read, next);
            } else {
              close(file, () -> next.accept(Optional.of(read.toString())));
            }
          });
    }

    void overwrite(String bytes) {
      call(
          to -> new FileCall.Open(path, true, to),
          reply -> rewrite(opened(reply), bytes, () -> end(Optional.of(bytes))));
    }

    void replace(String bytes) {
      String beside = path + "." + env.self().process().replace('/', '-');
      call(
          to -> new FileCall.Open(beside, true, to),
          reply -> rewrite(opened(reply), bytes, () -> rename(beside, bytes)));
    }

    private void rename(String beside, String bytes) {
      call(to -> new FileCall.Rename(beside, path, to), renamed -> end(Optional.of(bytes)));
    }

    private void rewrite(long file, String bytes, Runnable next) {
      call(to -> new FileCall.Truncate(file, to), truncated -> writeOn(file, bytes, 0, next));
    }

    private void writeOn(long file, String bytes, int offset, Runnable next) {
      if (offset >= bytes.length()) {
        close(file, next);
        return;
      }
      int end = Math.min(bytes.length(), offset + disk.blockSize());
      call(
          to -> new FileCall.Write(file, offset, bytes.substring(offset, end), to),
          written -> writeOn(file, bytes, end, next));
    }

    private void close(long file, Runnable next) {
      call(to -> new FileCall.Close(file, to), closed -> next.run());
    }

    private static long opened(FileReply reply) {
      return ((FileReply.Opened) reply).file();
    }

    /** Makes a system call; fails the task if there is no reply or no such file. */
    private void call(Function<ReplyTo, FileCall> request, Consumer<FileReply> next) {
      ask(
          request,
          reply -> {
            if (reply == null || reply instanceof FileReply.NoSuchFile) {
              end(Optional.empty());
            } else {
              next.accept(reply);
            }
          });
    }

    private void ask(Function<ReplyTo, FileCall> request, Consumer<@Nullable FileReply> next) {
      env.request(
          files,
          request,
          disk.giveUpAfter(),
          outcome ->
              later.apply(
                  () ->
                      next.accept(
                          outcome instanceof Outcome.Reply reply
                                  && reply.message() instanceof FileReply answer
                              ? answer
                              : null)));
    }
  }
}

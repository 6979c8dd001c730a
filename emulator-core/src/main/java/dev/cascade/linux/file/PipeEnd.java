package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Status;
import dev.cascade.linux.kernel.Task;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.net.IpSocket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One end of a pipe; see fifo(7) for those with a name. */
public final class PipeEnd extends Description {
  public final Pipe pipe;
  private final @Nullable Inode name;
  private final Runnable onUnused;

  /** The ends of the other kind that had come and gone before it. */
  private final long formerPartners;

  PipeEnd(Machine machine, Pipe pipe, @Nullable Inode name, int flags, Runnable onUnused) {
    super(machine, flags);
    this.pipe = pipe;
    this.name = name;
    this.onUnused = onUnused;
    pipe.ends.add(this);
    pipe.readers += mayRead() ? 1 : 0;
    pipe.writers += mayWrite() ? 1 : 0;
    this.formerPartners = (mayRead() ? pipe.hasWriter() : pipe.hasReader()) ? -1 : partners();
    machine.changed();
  }

  /** Creates a pipe without a name, and returns the end that reads and the other. */
  public static List<Description> pair(Machine machine) {
    Pipe pipe = new Pipe();
    PipeEnd reader = new PipeEnd(machine, pipe, null, READ_ONLY, () -> {});
    PipeEnd writer = new PipeEnd(machine, pipe, null, WRITE_ONLY, () -> {});
    writer.number = reader.number;
    return List.of(reader, writer);
  }

  private long partners() {
    return mayRead() ? pipe.writers : pipe.readers;
  }

  /** Whether the other side has been open at some time since its own open began. */
  boolean hasMetPartner() {
    return partners() > formerPartners;
  }

  @Override
  public int events(Task task) {
    int ofReader =
        (available() > 0 ? IpSocket.IN : 0)
            | (!pipe.hasWriter() && hasMetPartner() ? IpSocket.HANG_UP : 0);
    int ofWriter = (pipe.hasRoom() ? IpSocket.OUT : 0) | (pipe.hasReader() ? 0 : IpSocket.ERROR);
    return (mayRead() ? ofReader : 0) | (mayWrite() ? ofWriter : 0);
  }

  @Override
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    if (available() == 0 && pipe.hasWriter()) {
      return null;
    }
    return peeks ? pipe.unread.peek(length) : pipe.take(length);
  }

  @Override
  public int write(Task task, byte[] bytes) {
    return pipe.add(bytes);
  }

  @Override
  public boolean isStream() {
    return true;
  }

  @Override
  public int available() {
    return pipe.unread.size();
  }

  @Override
  public String name() {
    return name == null ? "pipe:[" + number + "]" : nameOf(name);
  }

  @Override
  public byte[] status() {
    return name == null ? Status.ofNameless(Inode.Kind.PIPE.bits, this) : Status.of(name);
  }

  @Override
  public void close() {
    pipe.ends.remove(this);
    if (!pipe.hasReader() || !pipe.hasWriter()) {
      pipe.ends.forEach(PipeEnd::changed);
    }
    if (pipe.ends.isEmpty()) {
      onUnused.run();
    }
  }
}

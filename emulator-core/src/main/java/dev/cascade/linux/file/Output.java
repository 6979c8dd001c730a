package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Status;
import dev.cascade.linux.kernel.Task;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.net.IpSocket;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The standard output or error of a program, which goes to the log by lines. */
public final class Output extends Description {
  /** A longer line is split, as Docker's log drivers do. */
  private static final int LINE_BYTES_MAX = 16 << 10;

  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Consumer<String> lines;

  public Output(Machine machine, Consumer<String> lines) {
    super(machine, WRITE_ONLY);
    this.lines = lines;
  }

  @Override
  public int events(Task task) {
    return IpSocket.OUT;
  }

  @Override
  public int write(Task task, byte[] bytes) {
    for (byte next : bytes) {
      if (next == '\n' || line.size() == LINE_BYTES_MAX) {
        endLine();
      }
      if (next != '\n') {
        line.write(next);
      }
    }
    return bytes.length;
  }

  private void endLine() {
    lines.accept(line.toString(StandardCharsets.UTF_8));
    line.reset();
  }

  @Override
  public String name() {
    return "pipe:[" + number + "]";
  }

  @Override
  public byte[] status() {
    return Status.ofNameless(Inode.Kind.PIPE.bits, this);
  }

  @Override
  public void close() {
    if (line.size() > 0) {
      endLine();
    }
  }
}

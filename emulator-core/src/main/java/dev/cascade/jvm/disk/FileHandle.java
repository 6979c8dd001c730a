package dev.cascade.jvm.disk;

import static dev.cascade.jvm.disk.ProcessFiles.done;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Descriptor;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import java.io.FileDescriptor;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An open file among the descriptors of a process. */
final class FileHandle implements Descriptor {
  /** A larger write is several effects, so that the bound of memory applies between them. */
  static final int WRITE_BYTES_MAX = 16 << 20;

  final OpenFile file;
  private @Nullable Iterator<String> listing;

  FileHandle(OpenFile file) {
    this.file = file;
  }

  static FileHandle of(FileDescriptor descriptor) throws IOException {
    return of(Descriptors.numberOf(descriptor));
  }

  /** A standard stream answers the calls for files as /dev/null does. */
  static FileHandle of(int number) throws IOException {
    return GuestJvm.current().descriptors().get(number) instanceof FileHandle handle
        ? handle
        : new FileHandle(
            ProcessFiles.call(files -> files.tree.open("/dev/null", EnumSet.of(Flag.RDWR), 0)));
  }

  void run(Consumer<OpenFile> call) throws IOException {
    var unused = ProcessFiles.callIo(done(files -> call.accept(file)));
  }

  /** Returns the next name of a folder; null at the end. */
  @Nullable String nextName() {
    if (listing == null) {
      listing = ProcessFiles.call(files -> files.tree.list(file.node)).iterator();
    }
    return listing.hasNext() ? listing.next() : null;
  }

  @Override
  public int read(@Nullable Object base, long offset, int length) throws IOException {
    return read(OpenFile.HERE, base, offset, length);
  }

  int read(long at, @Nullable Object base, long offset, int length) throws IOException {
    byte[] data = ProcessFiles.callIo(files -> file.read(at, length));
    UNSAFE.copyMemory(data, Internals.BYTES, base, offset, data.length);
    return data.length == 0 && length > 0 ? -1 : data.length;
  }

  @Override
  public int write(@Nullable Object base, long offset, int length) throws IOException {
    return write(OpenFile.HERE, base, offset, length);
  }

  int write(long at, @Nullable Object base, long offset, int length) throws IOException {
    byte[] data = new byte[Math.min(length, WRITE_BYTES_MAX)];
    UNSAFE.copyMemory(base, offset, data, Internals.BYTES, data.length);
    int count = ProcessFiles.callIo(files -> file.write(at, data));
    if (file.has(Flag.SYNC) || file.has(Flag.DSYNC)) {
      ProcessFiles.sync(files -> file.syncOfWrite(at, count));
    }
    return count < WRITE_BYTES_MAX || count == length
        ? count
        : count
            + write(at == OpenFile.HERE ? at : at + count, base, offset + count, length - count);
  }

  void sync(boolean withAttributes) throws IOException {
    ProcessFiles.sync(files -> file.sync(withAttributes));
  }

  @Override
  public void close() throws IOException {
    var unused = ProcessFiles.callIo(done(files -> files.close(file)));
  }
}

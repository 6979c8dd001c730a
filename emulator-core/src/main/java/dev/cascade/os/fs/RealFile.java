package dev.cascade.os.fs;

import static dev.cascade.os.Errno.EISDIR;
import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A file or folder of the real machine. It is only read, and shows no real time, owner or link. */
public final class RealFile extends Inode {
  private final File real;
  private final long size;
  private @Nullable RandomAccessFile opened;

  public RealFile(File real, long number, int mode) {
    this(real, real.getPath(), number, mode);
  }

  /** Creates one that programs see at another path. */
  public RealFile(File real, String path, long number, int mode) {
    super(real.isFile() ? Kind.FILE : Kind.FOLDER, path, number, mode, HostDisk.START_NANOS);
    this.real = real;
    this.size = kind == Kind.FILE ? real.length() : BLOCK_BYTES;
  }

  /** Creates one that only serves as the content of another file. */
  RealFile(File real, long size) {
    super(Kind.FILE, real.getPath(), 0, 0, HostDisk.START_NANOS);
    this.real = real;
    this.size = size;
  }

  /** Returns one that another thread can read. */
  RealFile twin() {
    return new RealFile(real, path(), number, attributes.mode());
  }

  @Override
  public String realPath() {
    return real.getPath();
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public int read(long at, byte[] into) {
    EISDIR.failIf(kind == Kind.FOLDER);
    try {
      if (opened == null) {
        opened = new RandomAccessFile(real, "r");
      }
      opened.seek(at);
      return Math.max(0, opened.read(into));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public List<String> names() {
    String[] names = real.list();
    return names == null ? super.names() : Stream.of(names).sorted().toList();
  }

  @Override
  protected void closed() {
    try {
      if (opened != null) {
        opened.close();
        opened = null;
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}

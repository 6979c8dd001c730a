package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EISDIR;

import dev.cascade.os.fs.FileUser;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Inode;
import dev.cascade.random.Hash64;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A file, link or folder of /proc or /sys. Each open has its own. As on Linux, it shows no size,
 * and each read from its start makes the content anew.
 */
public final class KernelFile extends Inode {
  private Supplier<byte[]> content = () -> new byte[0];
  private Supplier<List<String>> names = List::of;
  private @Nullable Consumer<byte[]> onWrite;
  private byte @Nullable [] bytes;

  private KernelFile(Kind kind, String path, int mode) {
    super(kind, path, Hash64.of(path) >>> 2, mode, HostDisk.START_NANOS);
  }

  static KernelFile ofBytes(String path, Supplier<byte[]> content) {
    KernelFile file = new KernelFile(Kind.FILE, path, 0444);
    file.content = content;
    return file;
  }

  static KernelFile ofText(String path, Supplier<String> text) {
    return ofBytes(path, () -> text.get().getBytes(StandardCharsets.UTF_8));
  }

  static KernelFile writable(String path, Supplier<String> text, Consumer<byte[]> onWrite) {
    KernelFile file = new KernelFile(Kind.FILE, path, 0644);
    file.content = () -> text.get().getBytes(StandardCharsets.UTF_8);
    file.onWrite = onWrite;
    return file;
  }

  static KernelFile link(String path, String target) {
    KernelFile link = new KernelFile(Kind.LINK, path, 0777);
    link.content = () -> target.getBytes(StandardCharsets.UTF_8);
    return link;
  }

  static KernelFile folder(String path, Supplier<List<String>> names) {
    KernelFile folder = new KernelFile(Kind.FOLDER, path, 0555);
    folder.names = names;
    return folder;
  }

  @Override
  public long size() {
    return 0;
  }

  @Override
  protected long bytesFrom(long at) {
    if (at == 0 || bytes == null) {
      bytes = content.get();
    }
    return Math.max(0, bytes.length - at);
  }

  @Override
  public int read(long at, byte[] into) {
    EISDIR.failIf(kind == Kind.FOLDER);
    byte[] all = bytes == null ? content.get() : bytes;
    int from = (int) Math.min(at, all.length);
    int count = Math.min(into.length, all.length - from);
    System.arraycopy(all, from, into, 0, count);
    return count;
  }

  @Override
  protected boolean takesWrites() {
    return onWrite != null;
  }

  @Override
  protected void accept(byte[] data) {
    (onWrite == null ? (Consumer<byte[]>) super::accept : onWrite).accept(data);
  }

  @Override
  public String target() {
    return kind == Kind.LINK ? new String(content.get(), StandardCharsets.UTF_8) : super.target();
  }

  @Override
  public List<String> names() {
    return kind == Kind.FOLDER ? names.get() : super.names();
  }

  KernelFile ownedBy(FileUser user) {
    giveTo(user);
    return this;
  }
}

package dev.cascade.linux.ptrace;

import static dev.cascade.os.Errno.ENOEXEC;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a binary; see elf(5). The real Linux would look for its loader in the real root.
 * So it gets only the loader, as if that were the program, and the binary is mapped here.
 */
public final class Elf {
  private static final int HEADER_BYTES = 64;
  private static final int ENTRY_BYTES = 56;
  private static final int ELFCLASS64 = 2;
  private static final int ET_EXEC = 2;
  private static final int ET_DYN = 3;
  private static final int EM_X86_64 = 62;
  private static final int PT_LOAD = 1;
  private static final int PT_INTERP = 3;
  private static final int PF_X = 1;
  private static final int PF_W = 2;
  private static final int PF_R = 4;
  private static final int PROT_READ = 1;
  private static final int PROT_EXEC = 4;
  private static final int PATH_MAX = 4096;

  /** The limit of load_elf_phdrs in Linux's fs/binfmt_elf.c. */
  private static final int TABLE_BYTES_MAX = 65_536;

  /** The room between two areas of {@link Exec}. */
  private static final long SPAN_BYTES_MAX = 1L << 40;

  /** Reads a part of a file, or less at its end. */
  public interface Content {
    byte[] read(long at, int length);
  }

  private record Segment(int flags, long offset, long address, long fileBytes, long bytes) {}

  final boolean isMovable;
  final long entry;
  final int headerCount;

  /** The address of its table of segments. */
  long headers;

  private final List<Segment> segments = new ArrayList<>();
  private @Nullable String loader;

  /** Fails with ENOEXEC unless it is a program for x86-64. */
  public Elf(Content content) {
    ByteBuffer head = structAt(content, 0, HEADER_BYTES);
    int type = head.getShort(16);
    isMovable = type == ET_DYN;
    entry = head.getLong(24);
    headerCount = head.getChar(56);
    ENOEXEC.failIf(
        head.getInt(0) != 0x464c457f
            || head.get(4) != ELFCLASS64
            || (type != ET_EXEC && !isMovable)
            || head.getShort(18) != EM_X86_64
            || head.getShort(54) != ENTRY_BYTES
            || headerCount * ENTRY_BYTES > TABLE_BYTES_MAX);
    ByteBuffer table = structAt(content, head.getLong(32), headerCount * ENTRY_BYTES);
    for (int at = 0; at < table.limit(); at += ENTRY_BYTES) {
      Segment one =
          new Segment(
              table.getInt(at + 4),
              table.getLong(at + 8),
              table.getLong(at + 16),
              table.getLong(at + 32),
              table.getLong(at + 40));
      if (table.getInt(at) == PT_INTERP && loader == null) {
        ENOEXEC.failIf(one.fileBytes < 2 || one.fileBytes > PATH_MAX);
        byte[] path = Struct.bytesOf(structAt(content, one.offset, (int) one.fileBytes));
        loader = new String(path, StandardCharsets.UTF_8).split("\0", -1)[0];
      } else if (table.getInt(at) == PT_LOAD) {
        add(one, head.getLong(32), content);
      }
    }
    ENOEXEC.failIf(segments.isEmpty());
  }

  private static ByteBuffer structAt(Content content, long at, int length) {
    ENOEXEC.failIf(at < 0);
    byte[] bytes = content.read(at, length);
    ENOEXEC.failIf(bytes.length < length);
    return Struct.of(bytes);
  }

  private void add(Segment one, long tableOffset, Content content) {
    ENOEXEC.failIf(
        (one.offset | one.address | one.fileBytes) < 0
            || one.fileBytes > one.bytes
            || one.bytes > SPAN_BYTES_MAX - one.address);
    if (one.fileBytes > 0) {
      ENOEXEC.failIf((one.address - one.offset) % Memory.PAGE_BYTES != 0);
      var _ = structAt(content, one.offset + one.fileBytes - 1, 1); // it may be cut off
    }
    if (one.offset <= tableOffset && tableOffset - one.offset < one.fileBytes) {
      headers = one.address + tableOffset - one.offset;
    }
    segments.add(one);
  }

  /** The path of its loader; empty for a static binary. */
  public Optional<String> loader() {
    return Optional.ofNullable(loader);
  }

  /** Follows load_elf_binary in Linux's fs/binfmt_elf.c. */
  void map(Tracee thread, String realPath, long base) {
    thread.memory.put(Exec.SCRATCH, Struct.ofText(realPath));
    long open = thread.require(Call.OPEN, Exec.SCRATCH, 0);
    int flags = Exec.MAP_PRIVATE | Exec.MAP_FIXED;
    for (Segment one : segments) {
      int protection =
          ((one.flags & PF_R) == 0 ? 0 : PROT_READ)
              | ((one.flags & PF_W) == 0 ? 0 : Exec.PROTECTION_WRITE)
              | ((one.flags & PF_X) == 0 ? 0 : PROT_EXEC);
      long start = base + one.address;
      long slack = start % Memory.PAGE_BYTES;
      long fileEnd = start + one.fileBytes;
      long zeros = one.fileBytes == 0 ? start - slack : Memory.wholePages(fileEnd);
      if (one.fileBytes > 0) {
        thread.require(
            Call.MMAP,
            start - slack,
            one.fileBytes + slack,
            protection,
            flags,
            open,
            one.offset - slack);
        if (one.bytes > one.fileBytes && (one.flags & PF_W) != 0) {
          thread.memory.put(fileEnd, new byte[(int) (zeros - fileEnd)]);
        }
      }
      long end = Memory.wholePages(start + one.bytes);
      if (end > zeros) {
        thread.require(Call.MMAP, zeros, end - zeros, protection, flags | Exec.MAP_ANONYMOUS, -1);
      }
    }
    thread.require(Call.CLOSE, open);
  }
}

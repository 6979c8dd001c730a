package dev.cascade.linux.ptrace;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Starts a binary in a real process, at fixed addresses. Docker forbids turning Linux's random
 * placement off. But right after an exec nothing is relocated yet, so the binary and its loader can
 * still move. The process gets a new stack, and all addresses above that are filled, so that Linux
 * places later mappings downwards from there.
 */
public final class Exec {
  // Flags of mmap(2)
  public static final int MAP_SHARED = 1;
  public static final int MAP_PRIVATE = 2;
  public static final int MAP_FIXED = 0x10;
  public static final int MAP_ANONYMOUS = 0x20;
  public static final int MAP_NORESERVE = 0x4000;
  public static final int MAP_STACK = 0x20000;
  public static final int PROTECTION_WRITE = 2;
  public static final int READ_WRITE = 3;

  /** Linux's default limit. */
  public static final long STACK_BYTES = 8 << 20;

  /** The room for a stack with a higher limit; MIN_GAP in Linux's arch/x86/mm/mmap.c. */
  public static final long STACK_BYTES_MAX = 128 << 20;

  private static final long BINARY = 0x4000_0000_0000L;
  private static final long LOADER = 0x4100_0000_0000L;

  /** The start of the area of brk(2). */
  public static final long HEAP = 0x4200_0000_0000L;

  /** The start of the area for shared mappings. */
  public static final long SHARED = 0x4300_0000_0000L;

  /** The size of that area. Both its ends are multiples of 4 GiB, as {@link Spawn} needs. */
  public static final long SHARED_BYTES = 4L << 40;

  /** Two pages for the arguments of injected calls. */
  public static final long SCRATCH = 0x3f00_0000_0000L;

  /** Linux places a binary above this, unless that has a fixed address (ELF_ET_DYN_BASE). */
  public static final long TOP = 0x5000_0000_0000L;

  /** Linux's stack_guard_gap. */
  private static final long GUARD_BYTES = 1 << 20;

  // Entries of the auxiliary vector; see getauxval(3)
  private static final long AT_PHDR = 3;
  private static final long AT_PHNUM = 5;
  private static final long AT_BASE = 7;
  private static final long AT_ENTRY = 9;
  private static final long AT_PLATFORM = 15;
  private static final long AT_SECURE = 23;
  private static final long AT_RANDOM = 25;
  private static final long AT_EXECFN = 31;
  private static final long AT_SYSINFO_EHDR = 33;
  private static final List<Long> AT_IDS = List.of(11L, 12L, 13L, 14L);

  /** Those that describe the binary or the CPU. */
  private static final List<Long> AT_KEPT = List.of(4L, 5L, 6L, 8L, 16L, 17L, 26L, 51L);

  /**
   * What a program finds on its stack; texts have no closing zero.
   *
   * @param path the real file that the real Linux starts
   * @param binary null unless that is only a loader
   * @param ids the real and the effective user, and the same for the group
   * @param name the path that the caller has given, with its links
   * @param random 16 bytes
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Start(
      String path,
      @Nullable Mapped binary,
      String name,
      List<byte[]> arguments,
      List<byte[]> environment,
      List<Integer> ids,
      byte[] random) {}

  /** A binary that the real Linux does not map, with its real path. */
  public record Mapped(Elf elf, String path) {
    long base() {
      return elf.isMovable ? BINARY : 0;
    }
  }

  private final Tracee thread;
  private final List<Mapping> mappings;
  private final Map<Long, Long> given = new TreeMap<>();

  /** The distance by which each mapping has moved, by its former start. */
  private final Map<Long, Long> shifts = new TreeMap<>();

  private long free = TOP - Long.BYTES;

  private Exec(Tracee thread) {
    this.thread = thread;
    this.mappings = Mapping.of(thread);
  }

  /** Replaces the program of a process with one thread. Returns 0, or the negative errno. */
  public static long run(Tracee thread, Start start) {
    thread.memory.put(SCRATCH, Struct.ofLongs(SCRATCH + 16, 0));
    thread.memory.put(SCRATCH + 16, Struct.ofText(start.path));
    long result = thread.inject(Call.EXECVE, SCRATCH + 16, SCRATCH, SCRATCH + 8);
    if (result == 0) {
      thread.load();
      new Exec(thread).place(start);
    }
    return result;
  }

  /** Lets the first stack of a process reach this far, as far as there is room. */
  public static void resizeStack(Tracee thread, long wantedBytes) {
    long bytes = Math.min(wantedBytes, STACK_BYTES_MAX) & -Memory.PAGE_BYTES;
    thread.require(Call.MPROTECT, TOP - STACK_BYTES_MAX, STACK_BYTES_MAX - bytes, 0);
    thread.require(Call.MPROTECT, TOP - bytes, bytes, READ_WRITE);
  }

  /** Whether an address lies just beyond all the room for the first stack. */
  public static boolean isBeyondStack(long address) {
    return address < TOP - STACK_BYTES_MAX && address >= TOP - STACK_BYTES_MAX - GUARD_BYTES;
  }

  static void mapScratch(Tracee thread) {
    map(thread, SCRATCH, 2 * Memory.PAGE_BYTES, READ_WRITE);
  }

  private static void map(Tracee thread, long at, long bytes, int protection) {
    thread.require(
        Call.MMAP,
        at,
        bytes,
        protection,
        MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED | MAP_NORESERVE,
        -1);
  }

  private void place(Start start) {
    findInstruction();
    readAuxiliaryVector();
    moveFiles(start.binary != null);
    mapScratch(thread);
    if (start.binary != null) {
      start.binary.elf.map(thread, start.binary.path, start.binary.base());
    }
    thread.tracer.vdso().mapIn(thread);
    map(thread, TOP - STACK_BYTES_MAX - GUARD_BYTES, STACK_BYTES_MAX + GUARD_BYTES, 0);
    map(thread, TOP - STACK_BYTES, STACK_BYTES, READ_WRITE);
    long hole = TOP;
    for (Mapping one : mappings) {
      if (one.from() >= TOP && !shifts.containsKey(one.from())) {
        if (one.from() > hole) {
          map(thread, hole, one.from() - hole, 0);
        }
        hole = one.to();
      }
    }
    thread.set(Register.RIP, moved(thread.get(Register.RIP)));
    fillStack(start);
  }

  /** Linux's own vDSO stays where it is, but the program learns only of ours. */
  private void findInstruction() {
    Mapping vdso =
        mappings.stream()
            .filter(one -> one.name().equals("[vdso]"))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("This Linux gives programs no vDSO."));
    ByteBuffer code = thread.memory.getStruct(vdso.from(), (int) vdso.bytes());
    int offset = 0;
    while (code.getShort(offset) != 0x050f) {
      offset++;
    }
    thread.instruction = vdso.from() + offset;
  }

  /** It follows a count, the one argument, and the ends of two lists. */
  private void readAuxiliaryVector() {
    for (long at = thread.get(Register.RSP) + 4 * Long.BYTES; ; at += 2 * Long.BYTES) {
      ByteBuffer entry = thread.memory.getStruct(at, 2 * Long.BYTES);
      if (entry.getLong(0) == 0) {
        return;
      }
      given.put(entry.getLong(0), entry.getLong(Long.BYTES));
    }
  }

  /** A mapping without a name holds the zeroed variables of the file before it. */
  private void moveFiles(boolean isOnlyLoader) {
    long loader = given.getOrDefault(AT_BASE, 0L);
    String file = "";
    long shift = 0;
    for (Mapping one : mappings) {
      if (one.from() < TOP || one.name().startsWith("[")) {
        continue;
      } else if (!one.name().isEmpty() && !one.name().equals(file)) {
        file = one.name();
        shift = (isOnlyLoader || one.contains(loader) ? LOADER : BINARY) - one.from();
      }
      int fixed = 3; // MREMAP_MAYMOVE and MREMAP_FIXED
      thread.require(Call.MREMAP, one.from(), one.bytes(), one.bytes(), fixed, one.from() + shift);
      shifts.put(one.from(), shift);
    }
  }

  private long moved(long address) {
    return mappings.stream()
        .filter(one -> one.contains(address))
        .mapToLong(one -> address + shifts.getOrDefault(one.from(), 0L))
        .findFirst()
        .orElse(address);
  }

  /** The layout is that of create_elf_tables in Linux's fs/binfmt_elf.c. */
  private void fillStack(Start start) {
    Map<Long, Long> vector = new TreeMap<>(given);
    vector.keySet().retainAll(AT_KEPT);
    for (long type : List.of(AT_PHDR, AT_BASE, AT_ENTRY)) {
      vector.put(type, moved(Objects.requireNonNull(given.get(type))));
    }
    Mapped binary = start.binary;
    if (binary != null) {
      vector.put(AT_PHDR, binary.base() + binary.elf.headers);
      vector.put(AT_PHNUM, (long) binary.elf.headerCount);
      vector.put(AT_ENTRY, binary.base() + binary.elf.entry);
      vector.put(AT_BASE, LOADER);
    }
    List<Integer> ids = start.ids;
    for (int i = 0; i < AT_IDS.size(); i++) {
      vector.put(AT_IDS.get(i), Integer.toUnsignedLong(ids.get(i)));
    }
    vector.put(AT_SECURE, ids.get(0).equals(ids.get(1)) && ids.get(2).equals(ids.get(3)) ? 0L : 1L);
    vector.put(AT_SYSINFO_EHDR, Vdso.ADDRESS);
    vector.put(AT_EXECFN, push(Struct.ofText(start.name)));
    List<Long> variables = pushAll(start.environment);
    List<Long> words = new ArrayList<>(List.of((long) start.arguments.size()));
    words.addAll(pushAll(start.arguments));
    words.addAll(variables);
    vector.put(AT_PLATFORM, push(Struct.ofText("x86_64")));
    vector.put(AT_RANDOM, push(start.random));
    vector.forEach((type, value) -> words.addAll(List.of(type, value)));
    words.addAll(List.of(0L, 0L));
    long stack = (free - (long) Long.BYTES * words.size()) & -16;
    thread.memory.put(stack, Struct.ofLongs(words.stream().mapToLong(word -> word).toArray()));
    thread.set(Register.RSP, stack);
  }

  /** Programs that change their title rely on texts that follow each other. Ends with a null. */
  private List<Long> pushAll(List<byte[]> texts) {
    List<Long> addresses = new ArrayList<>(List.of(0L));
    for (int i = texts.size() - 1; i >= 0; i--) {
      addresses.add(0, push(Arrays.copyOf(texts.get(i), texts.get(i).length + 1)));
    }
    return addresses;
  }

  private long push(byte[] bytes) {
    free -= bytes.length;
    thread.memory.put(free, bytes);
    return free;
  }
}

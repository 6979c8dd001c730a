package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EACCES;
import static dev.cascade.os.Errno.EEXIST;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOENT;

import dev.cascade.linux.kernel.AddressSpace;
import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.MachineCalls;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Exec;
import dev.cascade.linux.ptrace.RealMemory;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.fs.FileUser;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.Tmpfs;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files of /dev/shm and the segments of System V. As in a container, they end with the program.
 */
public final class SharedFiles {
  static final String FOLDER = "/dev/shm";

  /** The right to read, for access(2). */
  private static final int READ = 4;

  /** The same for mmap(2). */
  private static final int PROTECTION_READ = 1;

  // Flags and commands of shmget(2), shmat(2) and shmctl(2)
  private static final int CREATE = 01000;
  private static final int EXCLUSIVE = 02000;
  private static final int ONLY_READS = 010000;
  private static final int RIGHTS = 0777;
  private static final int REMOVE = 0;
  private static final int STATUS = 2;
  private static final int STATUS_BYTES = 112;

  /** MFD_NAME_MAX_LEN. */
  private static final int NAME_MAX = 249;

  /** Each takes a descriptor of the JVM; a guess. */
  private static final int FILES_MAX = 500;

  /** A removed one has no key, and lasts while it is attached. */
  private record Segment(int key, int rights, Content content, boolean isRemoved) {}

  private final Machine machine;
  private final Disk disk;
  private final Tmpfs tmpfs;
  private final Map<Integer, Segment> segments = new TreeMap<>();
  private final Set<Content> all = new LinkedHashSet<>();
  private int nextId = 1;

  SharedFiles(Disk disk) {
    this.machine = disk.machine;
    this.disk = disk;
    this.tmpfs = new Tmpfs(machine.host.volume(), FOLDER, this::create);
  }

  /** The memory of a file or a segment. */
  public final class Content extends Tmpfs.File {
    public final RealMemory memory = new RealMemory(machine.tracer);
    private long size;

    private Content(int mode) {
      tmpfs.super(mode);
      giveTo(machine.credentials().forFiles());
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    protected byte[] get(long at, int length) {
      return memory.read(at, length);
    }

    @Override
    protected void put(long at, byte[] data) {
      memory.write(at, data);
    }

    @Override
    protected void setSize(long bytes) {
      UnsupportedCall.refuseIf(bytes - size > freeBytes(), "over 4 GiB in shared files");
      memory.resize(bytes);
      size = bytes;
    }

    @Override
    protected void free() {
      if (all.remove(this)) {
        memory.close();
      }
    }
  }

  public void register(Calls calls) {
    calls.on(Call.SHMGET, this::findSegment);
    calls.on(Call.SHMAT, this::attach);
    calls.on(Call.SHMDT, this::detach);
    calls.onDone(Call.SHMCTL, this::control);
    calls.on(Call.MEMFD_CREATE, task -> machine.host.withDisk(() -> openNameless(task)));
  }

  /** Linux 4.4 knows only MFD_CLOEXEC and MFD_ALLOW_SEALING. The commands for seals are refused. */
  private long openNameless(Task task) {
    int flags = task.intArgument(1);
    String name = task.textAt(task.argument(0));
    EINVAL.failIf((flags & ~3) != 0 || name.length() > NAME_MAX);
    task.process.descriptors.requireRoom(1);
    disk.tree.setUmask(0);
    Description open =
        disk.openNameless(root(), Description.READ_WRITE | Description.EXCLUSIVE, RIGHTS);
    ((Content) ((DiskFile) open).node()).showAs("/memfd:" + name);
    return task.process.descriptors.add(open, (flags & 1) == 0 ? 0 : Description.CLOSE_ON_EXEC);
  }

  Inode root() {
    return tmpfs.root();
  }

  long freeBytes() {
    return MachineCalls.MEMORY_BYTES - all.stream().mapToLong(Content::size).sum();
  }

  private Content create(int mode) {
    UnsupportedCall.refuseIf(all.size() == FILES_MAX, "over " + FILES_MAX + " shared files");
    Content made = new Content(mode);
    all.add(made);
    return made;
  }

  private long attachmentsOf(int id) {
    return machine.processes.all().stream()
        .filter(one -> !one.hasEnded())
        .map(one -> one.space)
        .distinct()
        .flatMap(space -> space.segments.values().stream())
        .filter(one -> one == id)
        .count();
  }

  private void dropRemovedSegments() {
    for (int id : List.copyOf(segments.keySet())) {
      Segment segment = Objects.requireNonNull(segments.get(id));
      if (segment.isRemoved && attachmentsOf(id) == 0) {
        segments.remove(id);
        segment.content.free();
      }
    }
  }

  private long findSegment(Task task) {
    dropRemovedSegments();
    int key = task.intArgument(0);
    int flags = task.intArgument(2);
    UnsupportedCall.requireFlags(flags, CREATE | EXCLUSIVE | RIGHTS);
    for (Map.Entry<Integer, Segment> one : segments.entrySet()) {
      if (key != 0 && one.getValue().key == key) {
        EEXIST.failIf((flags & CREATE) != 0 && (flags & EXCLUSIVE) != 0);
        EINVAL.failIf(task.argument(1) > one.getValue().content.size);
        return one.getKey();
      }
    }
    ENOENT.failIf(key != 0 && (flags & CREATE) == 0);
    EINVAL.failIf(task.argument(1) <= 0);
    Content content = create(flags & RIGHTS);
    content.setSize(task.argument(1));
    segments.put(nextId, new Segment(key, flags & RIGHTS, content, false));
    return nextId++;
  }

  private Segment segment(int id) {
    dropRemovedSegments();
    return Optional.ofNullable(segments.get(id)).orElseThrow(() -> EINVAL.failure());
  }

  private long attach(Task task) {
    UnsupportedCall.refuseIf(task.argument(1) != 0, "a segment at a fixed address");
    UnsupportedCall.requireFlags(task.intArgument(2), ONLY_READS);
    boolean writes = task.intArgument(2) == 0;
    Content content = segment(task.intArgument(0)).content;
    int rights = writes ? READ | Disk.WRITE : READ;
    FileUser user = task.credentials.forFiles();
    Inode.Attributes its = content.attributes();
    int shift = its.user() == user.id() ? 6 : user.isIn(its.group()) ? 3 : 0;
    EACCES.failIf(((its.mode() >> shift) & rights) != rights); // Docker gives no CAP_IPC_OWNER
    long at = task.process.space.share(content.size, new AddressSpace.Place(content, 0));
    task.process.space.segments.put(at, task.intArgument(0));
    return new MapRequest(
            at,
            content.size,
            writes ? Exec.READ_WRITE : PROTECTION_READ,
            Exec.MAP_SHARED | Exec.MAP_FIXED,
            0)
        .mapReal(task, content.memory.path(), writes);
  }

  private long detach(Task task) {
    AddressSpace space = task.process.space;
    EINVAL.failIf(space.segments.remove(task.argument(0)) == null);
    Content content = (Content) space.placeOf(task.argument(0)).owner();
    return task.real.inject(Call.MUNMAP, task.argument(0), content.size);
  }

  private void control(Task task) {
    int id = task.intArgument(0);
    Segment segment = segment(id);
    switch (task.intArgument(1)) {
      case REMOVE -> {
        segments.put(id, new Segment(0, segment.rights, segment.content, true));
        dropRemovedSegments();
      }
      case STATUS -> {
        ByteBuffer status = Struct.ofSize(STATUS_BYTES).putInt(segment.key);
        Inode.Attributes owner = segment.content.attributes();
        status
            .putInt(owner.user())
            .putInt(owner.group())
            .putInt(owner.user())
            .putInt(owner.group());
        long attached = attachmentsOf(id);
        status.putInt(segment.rights).putLong(48, segment.content.size).putLong(88, attached);
        task.memory.put(task.argument(2), Struct.bytesOf(status));
      }
      default -> throw new UnsupportedCall("the command " + task.intArgument(1));
    }
  }

  void close() {
    tmpfs.clear();
    all.forEach(content -> content.memory.close());
    all.clear();
  }
}

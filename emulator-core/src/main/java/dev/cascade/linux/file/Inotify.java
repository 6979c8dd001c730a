package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENOSPC;
import static dev.cascade.os.Errno.ENOTDIR;

import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.Watcher;
import dev.cascade.os.net.IpSocket;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An instance of inotify(7). */
public final class Inotify extends Description {
  private static final int IN_ALL_EVENTS = 0xfff;
  private static final int IN_Q_OVERFLOW = 0x4000;
  private static final int IN_IGNORED = 0x8000;
  private static final int IN_ONLYDIR = 0x1000000;
  private static final int IN_DONT_FOLLOW = 0x2000000;
  private static final int IN_EXCL_UNLINK = 0x4000000;
  private static final int IN_MASK_ADD = 0x20000000;
  private static final int IN_ISDIR = 0x40000000;
  private static final int IN_ONESHOT = 0x80000000;
  private static final int R_OK = 4;

  /** A struct inotify_event without its name, which is padded to a multiple of this. */
  private static final int EVENT_BYTES = 16;

  /** Linux's default for max_queued_events, and its highest one for max_user_watches. */
  private static final int QUEUED_MAX = 16_384;

  private static final int WATCHES_MAX = 1 << 20;

  private final Disk disk;

  /** The watches, under the inode numbers of their files. */
  private final Map<Long, Watch> watches = new LinkedHashMap<>();

  private final Deque<byte[]> queue = new ArrayDeque<>();
  private int lastId;
  private int sharedWatches;

  /** Whether another container has added events, in a turn that could not wake this one. */
  private boolean hasUnreported;

  private Inotify(Disk disk) {
    super(disk.machine, READ_ONLY);
    this.disk = disk;
    disk.inotifies.add(this);
  }

  public static void register(Calls calls, Disk disk) {
    calls.on(Call.INOTIFY_INIT, task -> task.process.descriptors.add(new Inotify(disk), 0));
    calls.on(
        Call.INOTIFY_INIT1,
        task -> {
          EINVAL.failIf((task.intArgument(0) & ~NEW_FLAGS) != 0);
          task.process.descriptors.requireRoom(1);
          return task.process.descriptors.add(new Inotify(disk), task.intArgument(0));
        });
    calls.on(Call.INOTIFY_ADD_WATCH, task -> disk.machine.host.withDisk(() -> of(task).add(task)));
    calls.onDone(
        Call.INOTIFY_RM_WATCH,
        task ->
            of(task).watches.values().stream()
                .filter(one -> one.id == task.intArgument(1))
                .findFirst()
                .orElseThrow(EINVAL::failure)
                .end());
  }

  private static Inotify of(Task task) {
    return task.process.descriptors.get(task.intArgument(0), Inotify.class, EINVAL);
  }

  private long add(Task task) {
    int mask = task.intArgument(2);
    EINVAL.failIf((mask & IN_ALL_EVENTS) == 0);
    String path = disk.absolute(task, Disk.CURRENT_FOLDER, task.textAt(task.argument(1)));
    Inode node = disk.tree.find(path, (mask & IN_DONT_FOLLOW) == 0);
    ENOTDIR.failIf((mask & IN_ONLYDIR) != 0 && node.kind != Inode.Kind.FOLDER);
    if (node.kind != Inode.Kind.LINK) {
      disk.tree.access(path, R_OK);
    }
    ENOSPC.failIf(watches.size() == WATCHES_MAX && !watches.containsKey(node.number));
    Watch watch = watches.computeIfAbsent(node.number, _ -> new Watch(node));
    watch.mask = (mask & IN_MASK_ADD) == 0 ? mask : watch.mask | mask;
    return watch.id;
  }

  private final class Watch implements Watcher {
    final int id = ++lastId;
    final Inode node;
    int mask;

    Watch(Inode node) {
      this.node = node;
      node.watch(this);
      sharedWatches += node.isSharedBeyond(machine.host.volume()) ? 1 : 0;
    }

    @Override
    public void notice(int event, Inode subject, String name, int cookie) {
      boolean isUnlinked = subject.linkCount() == 0 && !name.isEmpty() && event != IN_DELETE;
      boolean isWanted = (mask & event) != 0 && !(isUnlinked && (mask & IN_EXCL_UNLINK) != 0);
      if (isWanted) { // Linux marks no folder in the two events of its own end or move
        boolean marks = subject.kind == Inode.Kind.FOLDER && event < IN_DELETE_SELF;
        enqueue(id, event | (marks ? IN_ISDIR : 0), cookie, name);
      }
      if (event == IN_DELETE_SELF || (isWanted && (mask & IN_ONESHOT) != 0)) {
        end();
      }
    }

    void end() {
      node.unwatch(this);
      watches.remove(node.number);
      sharedWatches -= node.isSharedBeyond(machine.host.volume()) ? 1 : 0;
      enqueue(id, IN_IGNORED, 0, "");
    }
  }

  /** An event that equals the one before it is dropped, as are all after an overflow. */
  private void enqueue(int id, int mask, int cookie, String name) {
    byte[] event =
        queue.size() < QUEUED_MAX
            ? eventOf(id, mask, cookie, name)
            : eventOf(-1, IN_Q_OVERFLOW, 0, "");
    if (!Arrays.equals(event, queue.peekLast())) {
      queue.add(event);
      hasUnreported = true;
      if (machine.isInTurn()) {
        report();
      }
    }
  }

  private static byte[] eventOf(int id, int mask, int cookie, String name) {
    byte[] text = name.isEmpty() ? new byte[0] : Struct.ofText(name);
    int bytes = Math.ceilDiv(text.length, EVENT_BYTES) * EVENT_BYTES;
    return Struct.ofSize(EVENT_BYTES + bytes)
        .putInt(id)
        .putInt(mask)
        .putInt(cookie)
        .putInt(bytes)
        .put(text)
        .array();
  }

  void report() {
    if (hasUnreported) {
      hasUnreported = false;
      changed(IpSocket.IN);
    }
  }

  /** Whether another container may add events. */
  boolean awaitsOthers() {
    return sharedWatches > 0;
  }

  @Override
  public int events(Task task) {
    return queue.isEmpty() ? 0 : IpSocket.IN;
  }

  @Override
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    if (queue.isEmpty()) {
      return null;
    }
    EINVAL.failIf(length < queue.getFirst().length);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    while (!queue.isEmpty() && all.size() + queue.getFirst().length <= length) {
      all.writeBytes(queue.remove());
    }
    return all.toByteArray();
  }

  @Override
  public int available() {
    return queue.stream().mapToInt(one -> one.length).sum();
  }

  @Override
  public String name() {
    return "anon_inode:inotify";
  }

  @Override
  public void close() {
    List.copyOf(watches.values()).forEach(one -> one.node.unwatch(one));
    disk.inotifies.remove(this);
  }
}

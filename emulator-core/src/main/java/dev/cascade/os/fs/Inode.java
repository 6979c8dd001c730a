package dev.cascade.os.fs;

import dev.cascade.os.Errno;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A file of any kind, apart from its names. */
public abstract class Inode {
  private static final int SET_GROUP = 02000;

  /** The kinds of file, with their bits in {@code st_mode}. */
  public enum Kind {
    FILE(0100000),
    FOLDER(0040000),
    LINK(0120000),
    SOCKET(0140000),
    PIPE(0010000),
    DEVICE(0020000);

    public final int bits;

    Kind(int bits) {
      this.bits = bits;
    }
  }

  /** The attributes that a program can set; times count from 1970. */
  public record Attributes(int mode, int user, int group, long accessedNanos, long modifiedNanos) {
    public Attributes withMode(int newMode) {
      return new Attributes(newMode & 07777, user, group, accessedNanos, modifiedNanos);
    }

    /** An id of -1 stays as it is. */
    public Attributes withOwner(int newUser, int newGroup) {
      return new Attributes(
          mode,
          newUser == -1 ? user : newUser,
          newGroup == -1 ? group : newGroup,
          accessedNanos,
          modifiedNanos);
    }

    public Attributes withTimes(long newAccessedNanos, long newModifiedNanos) {
      return new Attributes(mode, user, group, newAccessedNanos, newModifiedNanos);
    }
  }

  public final Kind kind;

  /** No other file of its host ever has the same. */
  public final long number;

  public final long createdNanos;

  /** Its {@code st_ino}, which a deleted file may have had before. */
  long serial;

  @Nullable Tmpfs tmpfs;

  /** Whether it may get a name although it has none, as after O_TMPFILE. */
  boolean isLinkable;

  Attributes attributes;
  long changedNanos;

  /** Its latest name. A mounted file has no parent, and its whole path here. */
  String name;

  @Nullable Folder parent;
  int links;

  /** Its further names, in folders of an image that no program has looked into. */
  int unseenNames;

  /** Replaced at each change, as one may leave during an event. */
  private List<Watcher> watchers = List.of();

  /** The descriptors and mappings that keep it after its last name. */
  int users;

  /** The number of its latest change. */
  long lastChange;

  /** Its share in the sums of its {@link Volume}. */
  long countedBlocks;

  long countedMemoryBytes;

  /** Its file system; null for a mounted file. */
  @Nullable Volume home;

  /** The container that has locked or mapped it, or uses it as a socket or pipe. */
  @Nullable String claimant;

  /** The part of its mode that applies to a container, whatever the user; null if that decides. */
  ContainerMounts.@Nullable Rights rights;

  Inode(Kind kind, Volume volume, int mode) {
    this(kind, "/", volume.nextNumber(), mode, volume.wallNanos);
    this.home = volume;
  }

  /** Creates a file that is mounted at a path. */
  protected Inode(Kind kind, String path, long number, int mode, long wallNanos) {
    this.kind = kind;
    this.name = path;
    this.number = number;
    this.serial = number;
    this.createdNanos = wallNanos;
    this.changedNanos = wallNanos;
    this.attributes = new Attributes(mode, 0, 0, wallNanos, wallNanos);
  }

  /** Whether it lies neither on the host's disk nor in memory, so that no program can change it. */
  public final boolean isMounted() {
    return !(this instanceof RegularFile
        || this instanceof Folder
        || this instanceof Link
        || this instanceof Endpoint
        || this instanceof Tmpfs.File);
  }

  public final boolean isInMemory() {
    return tmpfs != null;
  }

  public final boolean isOnDisk() {
    return !isMounted() && !isInMemory();
  }

  public final long serial() {
    return serial;
  }

  public final String path() {
    return parent == null ? name : parent.pathOf(name);
  }

  public final Attributes attributes() {
    return attributes;
  }

  protected final void giveTo(FileUser user) {
    attributes = attributes.withOwner(user.id(), user.group());
  }

  /** The real file that has its content; null if that is in the heap. */
  public @Nullable String realPath() {
    return null;
  }

  /** Notes that a program shares a mapping of that real file. */
  public void shareRealContent() {}

  /** Whether it lies on another file system than that of a host or container. */
  public final boolean isSharedBeyond(Volume own) {
    return !own.equals(own.of(this));
  }

  public final void watch(Watcher watcher) {
    watchers = Stream.concat(watchers.stream(), Stream.of(watcher)).toList();
  }

  public final void unwatch(Watcher watcher) {
    watchers = watchers.stream().filter(one -> !one.equals(watcher)).toList();
  }

  /** Tells its folder's watchers of an event, and then its own. */
  public final void notice(int event) {
    if (parent != null) {
      parent.tell(event, this, name, 0);
    }
    tell(event, this, "", 0);
  }

  final void tell(int event, Inode subject, String entry, int cookie) {
    for (Watcher watcher : watchers) {
      watcher.notice(event, subject, entry, cookie);
    }
  }

  /** Gives a new file the file system of its folder, and the group if that has the setgid bit. */
  final void inherit(Folder folder) {
    tmpfs = folder.tmpfs;
    if ((folder.attributes.mode() & SET_GROUP) != 0) {
      joinGroup(folder.attributes.group());
    }
  }

  /** Sets its group. A folder also gets the setgid bit. */
  final void joinGroup(int group) {
    int mode = attributes.mode() | (kind == Kind.FOLDER ? SET_GROUP : 0);
    attributes = attributes.withOwner(-1, group).withMode(mode);
  }

  /** The same for all files of a folder, and for the folder. */
  final void joinGroupWithContent(int group) {
    joinGroup(group);
    if (this instanceof Folder folder) {
      folder.entries().values().forEach(inner -> inner.joinGroupWithContent(group));
    }
  }

  /** Null outside a file system in memory. */
  public final @Nullable Tmpfs tmpfs() {
    return tmpfs;
  }

  public final long changedNanos() {
    return changedNanos;
  }

  public int linkCount() {
    return isMounted() ? 1 : links + unseenNames;
  }

  /** Its {@code st_rdev}; 0 for a file that is no device. */
  public int deviceNumber() {
    return 0;
  }

  public abstract long size();

  /** The bytes that a read of a file can get from an offset on. It precedes each read. */
  protected long bytesFrom(long at) {
    return Math.max(0, size() - at);
  }

  /** Fills an array, as far as the file reaches; returns the number of bytes. */
  public int read(long at, byte[] into) {
    throw Errno.EISDIR.failure();
  }

  /** Does the same as {@link #read} on a mount with noatime. */
  public final int peek(long at, byte[] into) {
    long accessedNanos = attributes.accessedNanos();
    int count = read(at, into);
    attributes = attributes.withTimes(accessedNanos, attributes.modifiedNanos());
    return count;
  }

  /** Notes a read, by the rules of the mount option relatime. A read-only mount notes none. */
  public final void accessed(long wallNanos) {
    long last = attributes.accessedNanos();
    boolean isStale =
        last <= Math.max(changedNanos, attributes.modifiedNanos())
            || wallNanos - last >= TimeUnit.DAYS.toNanos(1);
    if (isStale && !isMounted()) {
      attributes = attributes.withTimes(wallNanos, attributes.modifiedNanos());
    }
  }

  /** The path that a symbolic link holds. */
  public String target() {
    throw Errno.EINVAL.failure();
  }

  /** Whether it can be opened for writing although it is mounted. */
  protected boolean takesWrites() {
    return kind == Kind.DEVICE;
  }

  /** Takes a write to a mounted file. */
  protected void accept(byte[] data) {
    throw Errno.EROFS.failure();
  }

  /** The names in a folder, in the order of a listing. */
  public List<String> names() {
    throw Errno.ENOTDIR.failure();
  }

  /** Called when a descriptor of it is closed. */
  protected void closed() {}

  final boolean exists() {
    return links > 0 || users > 0 || unseenNames > 0;
  }

  /** Follows each change of {@link #exists}. */
  void existenceChanged() {}

  long blocks() {
    return 0;
  }

  /** The space that it takes, without its holes. */
  public final long usedBytes() {
    return realPath() == null && (isOnDisk() || this instanceof RegularFile)
        ? blocks() * Volume.BLOCK_BYTES
        : Region.wholeBlocks(size());
  }

  long contentBytes() {
    return 0;
  }

  final void modified(long wallNanos) {
    attributes = attributes.withTimes(attributes.accessedNanos(), wallNanos);
    changedNanos = wallNanos;
  }

  /** A directory. */
  static final class Folder extends Inode {
    /** The folder of an image or of a bind mount with which it has begun. */
    @Nullable LowerFile origin;

    /** Whether no program has looked into that yet. */
    boolean isUnread;

    private final Map<String, Inode> entries = new TreeMap<>();
    private final Volume volume;

    Folder(Volume volume, int mode) {
      super(Kind.FOLDER, volume, mode);
      this.volume = volume;
    }

    /** Gives an empty one the files of another. */
    Folder over(LowerFile lower) {
      origin = lower;
      isUnread = true;
      return this;
    }

    Map<String, Inode> entries() {
      if (isUnread) {
        Map<String, LowerFile> lower = Objects.requireNonNull(origin).children();
        isUnread = false;
        volume.withoutCharge(
            () -> lower.forEach((entry, one) -> put(entry, one.inodeOn(volume), volume)));
      }
      return entries;
    }

    /** Gives a name to a file, or to none. */
    void put(String entry, @Nullable Inode node, Volume volume) {
      Inode old = node == null ? entries().remove(entry) : entries().put(entry, node);
      if (old != null) {
        old.links--;
        volume.count(old);
      }
      if (node != null) {
        node.parent = this;
        node.name = entry;
        node.links++;
        volume.count(node);
      }
    }

    /** Deletes a name with all that is below it, outside the journal. */
    void removeAll(String entry) {
      if (entries().get(entry) instanceof Folder inner) {
        List.copyOf(inner.entries().keySet()).forEach(inner::removeAll);
      }
      put(entry, null, volume);
    }

    String pathOf(String entry) {
      return (name.equals("/") ? "" : path()) + "/" + entry;
    }

    boolean isWithin(@Nullable Inode other) {
      return equals(other) || (parent != null && parent.isWithin(other));
    }

    @Override
    public int linkCount() {
      return links == 0
          ? 0
          : 2 + (int) entries().values().stream().filter(Folder.class::isInstance).count();
    }

    @Override
    public long size() {
      return Volume.BLOCK_BYTES;
    }

    @Override
    public List<String> names() {
      return volume.inListingOrder(
          entries().keySet().stream().filter(one -> !one.equals(ImageFiles.STORE)).toList());
    }

    @Override
    long blocks() {
      return 1;
    }
  }

  /** The name of a Unix socket or a pipe. */
  static final class Endpoint extends Inode {
    Endpoint(Kind kind, Volume volume, int mode) {
      super(kind, volume, mode);
    }

    @Override
    public long size() {
      return 0;
    }
  }

  /** A symbolic link. */
  static final class Link extends Inode {
    final String target;

    Link(Volume volume, String target) {
      super(Kind.LINK, volume, 0777);
      this.target = target;
    }

    @Override
    public String target() {
      return target;
    }

    @Override
    public long size() {
      return target.getBytes(StandardCharsets.UTF_8).length;
    }
  }
}

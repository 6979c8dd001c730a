package dev.cascade.os.fs;

import static dev.cascade.os.Errno.EACCES;
import static dev.cascade.os.Errno.EBUSY;
import static dev.cascade.os.Errno.EEXIST;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EISDIR;
import static dev.cascade.os.Errno.ELOOP;
import static dev.cascade.os.Errno.ENAMETOOLONG;
import static dev.cascade.os.Errno.ENOENT;
import static dev.cascade.os.Errno.ENOSPC;
import static dev.cascade.os.Errno.ENOTDIR;
import static dev.cascade.os.Errno.ENOTEMPTY;
import static dev.cascade.os.Errno.EPERM;
import static dev.cascade.os.Errno.EROFS;
import static dev.cascade.os.Errno.EXDEV;
import static dev.cascade.os.fs.Volume.BLOCK_BYTES;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.ContainerMounts.Rights;
import dev.cascade.os.fs.Inode.Folder;
import dev.cascade.os.fs.OpenFile.Flag;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls of one process that take a path. Relative paths start in the folder {@code /}. */
public final class FileTree {
  /** Linux's NAME_MAX, PATH_MAX and MAXSYMLINKS. */
  public static final int NAME_BYTES_MAX = 255;

  private static final int PATH_BYTES_MAX = 4095;
  private static final int LINKS_MAX = 40;
  private static final int S_ISVTX = 01000;
  // The rights of access(2)
  private static final int READ = 4;
  private static final int WRITE = 2;
  private static final int EXECUTE = 1;

  /** Changes that are no effects, and always have room. */
  public static final Host INSTALLER =
      new Host() {
        @Override
        public void change(String path, Supplier<String> bytes, Runnable change) {
          change.run();
        }

        @Override
        public long freeBytes(long neededBytes) {
          return Long.MAX_VALUE;
        }
      };

  /** The surroundings of a process's calls. */
  public interface Host {
    /** Makes a change as one effect; fails if the process ends before it. */
    void change(String path, Supplier<String> bytes, Runnable change);

    /** For one that writes no bytes. */
    default void change(String path, Runnable change) {
      change(path, () -> "", change);
    }

    /** The free space. With less than the needed bytes, the disk counts as full. */
    long freeBytes(long neededBytes);
  }

  /** The read-only files and the devices that cover some paths, which are absolute and normal. */
  public interface Mounts {
    /** Covers nothing. */
    Mounts NONE =
        new Mounts() {
          @Override
          public boolean covers(String path) {
            return false;
          }

          @Override
          public @Nullable Inode find(String path) {
            return null;
          }
        };

    boolean covers(String path);

    @Nullable Inode find(String path);

    /**
     * Whether paths lead through it name by name, as its links need. The folders above its paths
     * must then be on the disk. Otherwise dots are removed from a path before any look.
     */
    default boolean isWalked() {
      return false;
    }
  }

  /** A name in a folder, and its file if it has one. Mounted paths have no folder. */
  private record Place(@Nullable Folder folder, String name, @Nullable Inode node) {
    Inode existing() {
      if (node == null) {
        checkName();
        throw ENOENT.failure();
      }
      return node;
    }

    Folder writable() {
      if (folder == null) {
        throw EROFS.failure();
      }
      checkName();
      return folder;
    }

    /** Linux checks the last name only after it has found all folders of a call. */
    private void checkName() {
      ENAMETOOLONG.failIf(
          folder != null && name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX);
    }

    @Nullable Tmpfs tmpfs() {
      return folder == null ? null : folder.tmpfs;
    }

    void tell(int event, Inode subject, int cookie) {
      writable().tell(event, subject, name, cookie);
    }

    boolean isDots() {
      return name.equals(".") || name.equals("..");
    }

    String path() {
      return folder == null || isDots() ? existing().path() : folder.pathOf(name);
    }
  }

  final Volume volume;
  final Host host;
  private final Mounts mounts;
  private final MountTable points;
  private Supplier<FileUser> user;

  /** The deleted folders that {@link #pathTo} has named last, by their stand-ins for a name. */
  private final Map<String, Inode> deleted = new LinkedHashMap<>();

  private int umask = 022;

  private BiConsumer<String, Boolean> observer = (path, exists) -> {};

  /** Creates one for root. */
  public FileTree(Volume volume, Host host, Mounts mounts) {
    this(volume, host, mounts, 0);
  }

  /** Creates one for a user, whose group has the same number. */
  public FileTree(Volume volume, Host host, Mounts mounts, int user) {
    FileUser only = FileUser.of(user);
    this.user = () -> only;
    this.volume = volume;
    this.host = host;
    this.mounts = mounts;
    this.points = volume.mountTable;
  }

  /** Sets who tells the user of each call. */
  public void actAs(Supplier<FileUser> caller) {
    user = caller;
  }

  /** Sets who learns of each path that a call names, and whether it exists by then. */
  public void onLookUp(BiConsumer<String, Boolean> action) {
    observer = action;
  }

  /** Sets the rights that new files do not get. */
  public void setUmask(int mask) {
    umask = mask;
  }

  private void requireRights(Inode node, int rights) {
    FileUser caller = user.get();
    Rights part = node.rights;
    if (part == null && caller.overrides()) {
      return;
    } else if (part == null) {
      part =
          isOwner(node)
              ? Rights.OWNER
              : caller.isIn(node.attributes.group()) ? Rights.GROUP : Rights.OTHERS;
    }
    EACCES.failIf((part.in(node.attributes.mode()) & rights) != rights);
  }

  private boolean isOwner(Inode node) {
    return node.attributes.user() == user.get().id()
        || (user.get().isOnlyUser() && node.isSharedBeyond(volume));
  }

  /** Makes a path absolute and removes its dots, without a look at any file. */
  public static String normal(String path) {
    Deque<String> kept = new ArrayDeque<>();
    for (String name : namesIn(path)) {
      if (name.equals("..")) {
        kept.pollLast();
      } else if (!name.equals(".")) {
        kept.addLast(name);
      }
    }
    return "/" + String.join("/", kept);
  }

  /**
   * Returns a path to a folder. That of a deleted one holds a zero, as no name does, and lasts for
   * one call with two paths.
   *
   * @param reachedAt the path by which it was opened, as mounts that overlap give it several
   */
  public String pathTo(Inode folder, String reachedAt) {
    points.enter();
    points.attach();
    if (folder.linkCount() > 0) {
      if (!points.isEmpty() && !folder.path().equals(reachedAt) && !leadsTo(reachedAt, folder)) {
        points.attach();
      }
      return folder.path();
    }
    String name = "\0" + folder.number;
    deleted.remove(name);
    deleted.put(name, folder);
    if (deleted.size() > 2) {
      deleted.remove(deleted.keySet().iterator().next());
    }
    return "/" + name;
  }

  /** Whether a path still leads to a folder. The walk also resets the parents on its way. */
  private boolean leadsTo(String path, Inode folder) {
    try {
      return folder.equals(place(path, false, 0).node);
    } catch (Errno.Failure moved) {
      return false;
    }
  }

  public static List<String> namesIn(String path) {
    return Stream.of(path.split("/", -1)).filter(name -> !name.isEmpty()).toList();
  }

  private Place place(String path, boolean followsLast) {
    ENOENT.failIf(path.isEmpty());
    ENAMETOOLONG.failIf(path.getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX);
    boolean exists = false;
    try {
      points.enter();
      Place place = place(path, followsLast, 0);
      if (place.node instanceof Inode.Endpoint
          || (place.node instanceof RegularFile file && file.mirror != null)) {
        volume.claim(place.node);
      }
      exists = place.node != null;
      return place;
    } finally {
      observer.accept(path, exists);
    }
  }

  private Place place(String path, boolean followsLast, int followed) {
    ELOOP.failIf(followed > LINKS_MAX);
    if (!mounts.isWalked()) {
      String normal = normal(path);
      if (isOutside(normal)) {
        return mounted(normal);
      }
    }
    Place place = new Place(volume.root, ".", volume.root);
    List<String> names = namesIn(path);
    for (int i = 0; i < names.size(); i++) {
      Inode folder = place.existing();
      place = step(folder, names.get(i));
      Inode link = place.node;
      if (link != null && link.kind == Inode.Kind.LINK && (followsLast || i < names.size() - 1)) {
        link.accessed(volume.wallNanos);
        String target =
            link.target().startsWith("/") ? link.target() : folder.path() + "/" + link.target();
        return place(
            target + "/" + String.join("/", names.subList(i + 1, names.size())),
            followsLast,
            followed + 1);
      }
    }
    return place;
  }

  private Place step(Inode from, String name) {
    ENOTDIR.failIf(from.kind != Inode.Kind.FOLDER);
    if (!(from instanceof Folder folder)) {
      if (!name.equals(".") && !name.equals("..")) {
        return mounted(from.path() + "/" + name);
      }
      String path = normal(from.path() + "/" + name);
      return isOutside(path) ? mounted(path) : place(path + "/.", true, 0);
    }
    requireRights(folder, EXECUTE);
    return switch (name) {
      case "." -> new Place(folder, name, folder);
      case ".." ->
          folder.parent == null && folder.isInMemory()
              ? place(normal(folder.path() + "/..") + "/.", true, 0)
              : new Place(folder, name, folder.parent == null ? folder : folder.parent);
      default -> {
        ENOENT.failIf(folder.parent != null && folder.links == 0);
        MountTable.Point point = points.isEmpty() ? null : points.at(folder.pathOf(name));
        if (point != null) {
          point.parent = folder;
        } else if (!points.isEmpty() || !volume.equals(volume.of(folder))) {
          Inode inner = folder.entries().get(name);
          if (inner != null && (inner instanceof Folder || points.hasPointOf(inner))) {
            inner.parent = folder; // it may also be mounted as a subPath
            inner.name = name;
          }
        }
        yield point != null
                || (mounts.isWalked() && folder.isOnDisk() && isOutside(folder.pathOf(name)))
            ? mounted(folder.pathOf(name))
            : new Place(folder, name, folder.entries().getOrDefault(name, deleted.get(name)));
      }
    };
  }

  /** A container's mount points cover the real files too. */
  private boolean isOutside(String path) {
    return mounts.covers(path) && points.covering(path) == null;
  }

  private Place mounted(String path) {
    MountTable.Point point = points.at(path);
    if (point != null) {
      point.attach();
      return new Place(point.parent, point.name, point.node);
    }
    Inode found = mounts.find(path);
    return new Place(null, path, found == null ? points.folderAbove(path) : found);
  }

  private MountTable.@Nullable Point pointOf(@Nullable Inode node) {
    return node == null || points.isEmpty() ? null : points.covering(node.path());
  }

  private void requireWritable(@Nullable Inode node) {
    MountTable.Point point = pointOf(node);
    EROFS.failIf(
        point == null
            ? points.isRootReadOnly && node != null && node.isOnDisk()
            : point.isReadOnly);
  }

  private boolean isMountPoint(Place place) {
    return place.node != null && !points.isEmpty() && points.at(place.path()) != null;
  }

  public Inode find(String path) {
    return find(path, true);
  }

  public Inode find(String path, boolean followsLink) {
    return place(path, followsLink).existing();
  }

  /** Looks up one name in a folder, and follows no link. */
  public Inode findIn(Inode folder, String name) {
    return step(folder, name).existing();
  }

  /** Lists a folder. A real one gets the order of this disk, and the mount points in it. */
  public List<String> list(Inode folder) {
    return folder instanceof RealFile
        ? volume.inListingOrder(
            Stream.concat(folder.names().stream(), points.namesIn(folder.path()))
                .distinct()
                .toList())
        : folder.names();
  }

  public String realPath(String path) {
    Place place = place(path, true);
    return place.existing().isMounted() ? place.name : place.path();
  }

  /** Takes the bits of access(2): 2 to write, and 1 to execute. */
  public void access(String path, int bits) {
    Inode node = find(path);
    EROFS.failIf((bits & 2) != 0 && node.isMounted() && !node.takesWrites());
    requireWritable((bits & WRITE) != 0 ? node : null);
    EACCES.failIf(
        (bits & 1) != 0 && node.kind != Inode.Kind.FOLDER && (node.attributes.mode() & 0111) == 0);
    requireRights(node, bits);
  }

  public OpenFile open(String path, Set<Flag> flags, int mode) {
    boolean mustBeNew = flags.contains(Flag.CREAT) && flags.contains(Flag.EXCL);
    Place place = place(path, !mustBeNew && !flags.contains(Flag.NOFOLLOW));
    if (mustBeNew || (place.node == null && flags.contains(Flag.CREAT))) {
      Inode created = create(place, folder -> newFile(folder, mode));
      observer.accept(path, true);
      return new OpenFile(this, created, flags);
    }
    return open(place.existing(), place::path, flags);
  }

  /** Opens a file that need not have a name. */
  public OpenFile open(Inode node, Set<Flag> flags) {
    return open(node, node::path, flags);
  }

  private OpenFile open(Inode node, Supplier<String> path, Set<Flag> flags) {
    ELOOP.failIf(node.kind == Inode.Kind.LINK);
    if (OpenFile.writes(flags)) {
      EISDIR.failIf(node.kind == Inode.Kind.FOLDER);
      EROFS.failIf(node.isMounted() && node.kind == Inode.Kind.FILE && !node.takesWrites());
    }
    if ((OpenFile.writes(flags) || flags.contains(Flag.TRUNC)) && node instanceof RegularFile) {
      requireWritable(node);
    }
    requireRights(
        node, (OpenFile.writes(flags) ? WRITE : 0) | (flags.contains(Flag.WRONLY) ? 0 : READ));
    if ((OpenFile.writes(flags) || flags.contains(Flag.TRUNC))
        && node instanceof RegularFile file) {
      file.load();
    }
    if (flags.contains(Flag.TRUNC)) {
      resize(node, path.get(), 0);
    }
    return new OpenFile(this, node, flags);
  }

  Host hostOf(Inode node) {
    return node.tmpfs == null ? host : node.tmpfs;
  }

  void resize(Inode node, String path, long size) {
    switch (node) {
      case RegularFile file -> hostOf(file).change(path, () -> file.resize(size));
      case Tmpfs.File file -> file.resize(size);
      default -> {}
    }
    node.notice(Watcher.IN_MODIFY);
  }

  /** Keeps a file of any kind, as O_PATH does. That needs no rights. */
  public OpenFile hold(Inode node) {
    return new OpenFile(this, node, Set.of());
  }

  /** Creates a file without a name on the file system of a folder, as O_TMPFILE does. */
  public OpenFile openNameless(Inode where, Set<Flag> flags, int mode) {
    ENOTDIR.failIf(where.kind != Inode.Kind.FOLDER);
    if (!(where instanceof Folder folder)) {
      throw EROFS.failure();
    }
    requireWritable(folder);
    requireRights(folder, WRITE | EXECUTE);
    Inode made = newFile(folder, mode);
    made.giveTo(user.get());
    made.inherit(folder);
    made.parent = folder;
    made.name = "#" + made.serial;
    made.isLinkable = !flags.contains(Flag.EXCL);
    OpenFile open = new OpenFile(this, made, flags);
    volume.of(made).count(made);
    return open;
  }

  private Inode newFile(Folder folder, int mode) {
    return folder.tmpfs == null
        ? new RegularFile(volume.of(folder), mode & ~umask)
        : folder.tmpfs.files.apply(mode & ~umask);
  }

  public void makeFolder(String path, int mode) {
    Place place = place(path, false);
    ENOSPC.failIf(
        place.node == null && place.tmpfs() == null && host.freeBytes(BLOCK_BYTES) < BLOCK_BYTES);
    create(place, folder -> new Folder(volume.of(folder), mode & ~umask));
  }

  /** Creates a folder and its parents, as far as they are missing. */
  public void makeFolders(String path) {
    String reached = "";
    for (String name : namesIn(path)) {
      reached += "/" + name;
      if (place(reached, true).node == null) {
        makeFolder(reached, 0777);
      }
    }
  }

  public void symbolicLink(String target, String path) {
    ENOENT.failIf(target.isEmpty());
    create(place(path, false), folder -> new Inode.Link(volume.of(folder), target));
  }

  /** Creates a named pipe. */
  public void makePipe(String path, int mode) {
    create(
        place(path, false),
        folder -> new Inode.Endpoint(Inode.Kind.PIPE, volume.of(folder), mode & ~umask));
  }

  /** Creates the name of a Unix socket. */
  public Inode makeSocket(String path) {
    return create(
        place(path, false),
        folder -> new Inode.Endpoint(Inode.Kind.SOCKET, volume.of(folder), 0777 & ~umask));
  }

  @CanIgnoreReturnValue
  private Inode create(Place place, Function<Folder, Inode> maker) {
    EEXIST.failIf(place.node != null);
    requireWritable(place.folder);
    requireRights(place.writable(), WRITE);
    Inode made = maker.apply(place.writable());
    made.giveTo(user.get());
    made.inherit(place.writable());
    change(place.path(), made, () -> bind(place, made));
    place.tell(Watcher.IN_CREATE, made, 0);
    if (made instanceof Inode.Endpoint) {
      volume.claim(made);
    }
    return made;
  }

  public String readLink(String path) {
    Inode link = find(path, false);
    String target = link.target();
    link.accessed(volume.wallNanos);
    return target;
  }

  public void link(String existing, String path) {
    link(find(existing, false), path);
  }

  public void link(Inode node, String path) {
    Place place = place(path, false);
    EEXIST.failIf(place.node != null);
    EROFS.failIf(place.folder == null);
    place.checkName();
    requireWritable(place.folder);
    EXDEV.failIf(!Objects.equals(pointOf(node), pointOf(place.folder)));
    EXDEV.failIf(node.isMounted() || !Objects.equals(node.tmpfs, place.tmpfs()));
    EPERM.failIf(node.kind == Inode.Kind.FOLDER);
    ENOENT.failIf(node.links == 0 && !node.isLinkable);
    requireRights(place.writable(), WRITE);
    change(place.path(), node, () -> bind(place, node));
    node.tell(Watcher.IN_ATTRIB, node, "", 0);
    place.tell(Watcher.IN_CREATE, node, 0);
    if (node.isLinkable) {
      points.named(node);
    }
    if (node instanceof RegularFile file && file.mirror != null) {
      file.mirror.noteStores();
    }
    node.isLinkable = false;
  }

  /** Acts as rmdir or as unlink. */
  public void remove(String path, boolean asFolder) {
    Place place = place(path, false);
    EINVAL.failIf(asFolder && place.name.equals("."));
    EROFS.failIf(place.folder == null && (place.node != null || mounts.isWalked()));
    requireWritable(place.folder);
    EBUSY.failIf(isMountPoint(place) && asFolder == (place.node instanceof Folder));
    requireRemovable(place.existing(), asFolder);
    requireRightToUnlink(place);
    change(place.path(), place.existing(), () -> bind(place, null));
    noticeUnlinked(place.existing());
    place.tell(Watcher.IN_DELETE, place.existing(), 0);
  }

  /** In a sticky folder, only an owner may take a name away. */
  private void requireRightToUnlink(Place place) {
    Folder folder = place.writable();
    requireRights(folder, WRITE);
    EPERM.failIf(
        (folder.attributes.mode() & S_ISVTX) != 0
            && place.node != null
            && !user.get().ownsAll()
            && !isOwner(folder)
            && !isOwner(place.node));
  }

  private static void noticeUnlinked(Inode node) {
    if (node.kind != Inode.Kind.FOLDER) {
      node.tell(Watcher.IN_ATTRIB, node, "", 0);
    }
    Volume.noticeIfGone(node);
  }

  private void noticeMove(Place from, Place to) {
    Inode node = from.existing();
    int cookie = ++volume.of(node).moves;
    from.tell(Watcher.IN_MOVED_FROM, node, cookie);
    to.tell(Watcher.IN_MOVED_TO, node, cookie);
    node.tell(Watcher.IN_MOVE_SELF, node, "", 0);
  }

  private static void requireRemovable(Inode node, boolean asFolder) {
    (asFolder ? ENOTDIR : EISDIR).failIf(asFolder != (node.kind == Inode.Kind.FOLDER));
    ENOTEMPTY.failIf(node instanceof Folder folder && !folder.entries().isEmpty());
  }

  public void rename(String source, String target) {
    Place from = place(source, false);
    Place to = place(target, false);
    requireOneFileSystem(from, to);
    Inode node = from.existing();
    EINVAL.failIf(to.writable().isWithin(node));
    ENOTEMPTY.failIf(from.writable().isWithin(to.node));
    if (node.equals(to.node)) {
      return;
    } else if (to.node != null) {
      requireRemovable(to.node, node.kind == Inode.Kind.FOLDER);
    }
    requireRightToUnlink(from);
    requireRightToUnlink(to);
    change(
        to.path(),
        node,
        () -> {
          if (to.node != null && node instanceof RegularFile file) {
            file.storeWithJournal(); // auto_da_alloc
          }
          Runnable undoTarget = bind(to, node);
          Runnable undoSource = bind(from, null);
          return () -> {
            undoSource.run();
            undoTarget.run();
          };
        });
    noticeMove(from, to);
    if (to.node != null) {
      noticeUnlinked(to.node);
    }
  }

  /** Swaps the files of two names, as RENAME_EXCHANGE does. */
  public void exchange(String first, String second) {
    Place one = place(first, false);
    Place other = place(second, false);
    requireOneFileSystem(one, other);
    Inode moved = one.existing();
    Inode replaced = other.existing();
    EINVAL.failIf(other.writable().isWithin(moved) || one.writable().isWithin(replaced));
    requireRightToUnlink(one);
    requireRightToUnlink(other);
    change(
        other.path(),
        moved,
        () -> {
          replaced.users++; // it has no name for a moment
          Runnable undoOther = bind(other, moved);
          Runnable undoOne = bind(one, replaced);
          volume.of(replaced).release(replaced);
          replaced.changedNanos = volume.wallNanos;
          return () -> {
            undoOne.run();
            undoOther.run();
          };
        });
    noticeMove(one, other);
    noticeMove(other, one);
  }

  private void requireOneFileSystem(Place from, Place to) {
    EXDEV.failIf(mounts.isWalked() && (from.folder == null) != (to.folder == null));
    EXDEV.failIf(!Objects.equals(from.tmpfs(), to.tmpfs()));
    EXDEV.failIf(!Objects.equals(pointOf(from.folder), pointOf(to.folder)));
    EBUSY.failIf(from.isDots() || to.isDots());
    requireWritable(from.folder);
    EBUSY.failIf(isMountPoint(from) || isMountPoint(to));
    EROFS.failIf(from.folder == null);
  }

  public void setAttributes(Inode node, UnaryOperator<Inode.Attributes> change) {
    EROFS.failIf(node.isMounted());
    requireWritable(node);
    EPERM.failIf(node.rights != null && !node.rights.owns());
    alter(node, change);
  }

  /** Sets the times of another user's file to now, which needs the right to write. */
  public void touch(Inode node) {
    requireWritable(node);
    requireRights(node, WRITE);
    alter(node, old -> old.withTimes(volume.wallNanos, volume.wallNanos));
  }

  private void alter(Inode node, UnaryOperator<Inode.Attributes> change) {
    Inode.Attributes before = node.attributes;
    change(
        node.path(),
        node,
        () -> {
          node.attributes = change.apply(before);
          return () -> node.attributes = before;
        });
    node.notice(Watcher.IN_ATTRIB);
  }

  /** Makes a journaled change, which returns its undoing. */
  private void change(String path, Inode node, Supplier<Runnable> change) {
    if (node.isInMemory()) {
      var _ = change.get();
      node.changedNanos = volume.wallNanos;
      return;
    }
    host.change(
        path,
        () -> {
          Runnable undo = change.get();
          node.changedNanos = volume.wallNanos;
          node.lastChange = volume.of(node).nextNumber();
          volume.of(node).log(path, () -> {}, undo);
        });
  }

  /** Gives a name to a file or to none, and returns the undoing. */
  private Runnable bind(Place place, @Nullable Inode node) {
    Folder folder = place.writable();
    folder.modified(volume.wallNanos);
    folder.put(place.name, node, volume.of(folder));
    return () -> folder.put(place.name, place.node, volume.of(folder));
  }
}

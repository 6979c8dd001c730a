package dev.cascade.jvm.disk;

import static dev.cascade.os.Errno.EIO;
import static dev.cascade.os.Errno.EMFILE;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.StartProblems;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.node.Alarm;
import dev.cascade.os.Errno;
import dev.cascade.os.Step;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Mappings;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import dev.cascade.os.fs.RealFolder;
import dev.cascade.os.fs.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Joins one process, the files of its host, and the engine's disk. */
public final class ProcessFiles {
  private static final List<String> SYSTEM_FOLDERS = List.of("/etc", "/var/log", "/var/tmp");

  /** Other hosts are left to the name server, as they come and go. */
  private static final List<Map.Entry<String, String>> SYSTEM_FILES =
      List.of(
          Map.entry("/etc/hosts", "127.0.0.1 localhost\n"),
          Map.entry("/etc/resolv.conf", "nameserver 127.0.0.53\n"));

  final FileTree tree;
  final Mappings mappings;
  final HostDisk disk;
  private final GuestJvm jvm;
  private final Volume volume;
  private final MountedFiles mounts;
  private final FileTree installer;
  private final Set<OpenFile> open = new LinkedHashSet<>();
  private final Alarm round;
  private boolean hasRound;

  /** Mounts the host's files, or creates them. */
  public ProcessFiles(GuestJvm jvm, Collection<Path> classPath) {
    this.jvm = jvm;
    this.disk = new HostDisk(jvm.env());
    this.volume = disk.volume;
    this.mounts = new MountedFiles(jvm, classPath);
    this.tree = new FileTree(volume, disk, mounts);
    this.installer = new FileTree(volume, FileTree.INSTALLER, mounts);
    this.mappings = new Mappings(volume, NativeRegion::new);
    this.round = jvm.env().alarm(new Step(this::endRound));
    disk.advance();
    if (disk.isNew()) {
      List.of("/tmp", "/root", "/dev").forEach(installer::makeFolders);
      volume.sync();
    }
    disk.claimSpace();
    jvm.onEnd(this::end);
    StartProblems problems = ((LowLevel) jvm.env()).life().problems();
    tree.onLookUp(
        (path, exists) -> {
          if (!problems.isOver()) {
            problems.lookedAt(FileTree.normal(path), exists);
          }
        });
  }

  /**
   * Writes and syncs some files with their folders, if this is the host's first process. Then adds
   * those of the operating system that are still missing.
   *
   * @param app a real folder that is copied first; a text replaces its file with the same path
   * @throws IllegalArgumentException if a path cannot be written
   */
  public void install(@Nullable Path app, Map<String, String> texts) {
    if (disk.isNew()) {
      if (app != null) {
        RealFolder.install(app, installer, texts.keySet().stream().map(FileTree::normal).toList());
      }
      texts.forEach((path, text) -> install(FileTree.normal(path), text));
      volume.withoutCharge(this::installSystem);
      volume.sync();
      disk.claimSpace();
    }
  }

  private void installSystem() {
    SYSTEM_FOLDERS.stream().filter(this::isFree).forEach(installer::makeFolders);
    SYSTEM_FILES.stream()
        .filter(file -> isFree(file.getKey()))
        .forEach(file -> install(file.getKey(), file.getValue()));
  }

  private boolean isFree(String path) {
    try {
      var unused = installer.find(path);
      return false;
    } catch (Errno.Failure failure) {
      return failure.errno == Errno.ENOENT && !mounts.covers(path);
    }
  }

  private void install(String path, String text) {
    try {
      installer.makeFolders(path.substring(0, path.lastIndexOf('/')));
      OpenFile file = installer.open(path, EnumSet.of(Flag.WRONLY, Flag.CREAT, Flag.EXCL), 0666);
      file.write(0, text.getBytes(StandardCharsets.UTF_8));
      file.close();
    } catch (Errno.Failure failure) {
      throw new IllegalArgumentException(
          "The file (%s) cannot be installed: %s. Maybe its path clashes with another file, or with the class path?"
              .formatted(path, failure.errno.text),
          failure);
    }
  }

  /** Lets the process read real files beside its own. */
  public void showRealFiles() {
    mounts.showsRealFiles = true;
  }

  /** Makes all files of the host safe at once, as the command {@code sync} after a set-up. */
  public void syncAll() {
    volume.sync();
  }

  /** Makes a call for the present thread, outside the emulation; passes on an {@link Errno}. */
  static <T> T call(Function<ProcessFiles, T> call) {
    GuestThread thread = GuestThread.current();
    ProcessFiles files = thread.jvm().part(ProcessFiles.class);
    try {
      return thread.systemCall(() -> files.accounted(call));
    } finally {
      String refusal = files.volume.refusal();
      if (refusal != null) {
        var unused = thread.jvm().refuse(refusal);
      }
    }
  }

  /** The same, with an error as java.io and the channels report it. */
  static <T> T callIo(Function<ProcessFiles, T> call) throws IOException {
    try {
      return call(call);
    } catch (Errno.Failure failure) {
      throw new IOException(failure.errno.text);
    }
  }

  /** Adapts a call without a result. */
  static <T> Function<T, Boolean> done(Consumer<T> call) {
    return target -> {
      call.accept(target);
      return true;
    };
  }

  private <T> T accounted(Function<ProcessFiles, T> call) {
    try {
      disk.advance();
      return call.apply(this);
    } catch (Errno.Failure failure) {
      if (failure.errno == Errno.EROFS && mounts.showsRealFiles) {
        volume.refuse(
            "The program writes to a path that exists on the real disk, which it may only read. Maybe isolated: true, which gives it an empty disk?");
      }
      throw failure;
    } catch (UncheckedIOException real) {
      volume.refuse(
          "A real file cannot be read (%s). Maybe a build has replaced it?"
              .formatted(real.getMessage()));
      throw EIO.failure();
    } finally {
      settle();
    }
  }

  private void settle() {
    disk.settle();
    if (!hasRound && !mappings.isEmpty()) {
      hasRound = true;
      round.ringAt((jvm.nowNanos() / Volume.WRITEBACK_NANOS + 1) * Volume.WRITEBACK_NANOS);
    }
  }

  /** Stores into mappings make no call, and must still age. */
  private void endRound() {
    if (!jvm.isDead()) {
      hasRound = false;
      disk.advance();
      settle();
      String refusal = volume.refusal();
      if (refusal != null) {
        throw GuestJvm.refusal(refusal, List.of());
      }
    }
  }

  /** Begins a sync and waits for its end; as on Linux, no interrupt ends that wait. */
  static void sync(Function<ProcessFiles, Optional<Volume.Sync>> begin) throws IOException {
    GuestThread thread = GuestThread.current();
    AtomicBoolean isOver = new AtomicBoolean();
    Step end =
        new Step(
            () -> {
              isOver.set(true);
              thread.wake();
            });
    boolean hasBegun =
        callIo(
            files -> {
              Optional<Volume.Sync> sync = begin.apply(files);
              sync.ifPresent(one -> files.disk.sync(one, end));
              return sync.isPresent();
            });
    while (hasBegun && !isOver.get()) {
      thread.await(GuestThread.NEVER, Thread.State.RUNNABLE);
    }
  }

  /** Gives an open file its descriptor. */
  int add(OpenFile file) {
    try {
      open.add(file);
      return jvm.descriptors().add(new FileHandle(file));
    } catch (IOException tooMany) {
      close(file);
      throw EMFILE.failure();
    }
  }

  void close(OpenFile file) {
    open.remove(file);
    file.close();
  }

  private void end() {
    disk.advance();
    mappings.close();
    List.copyOf(open).forEach(this::close);
  }
}

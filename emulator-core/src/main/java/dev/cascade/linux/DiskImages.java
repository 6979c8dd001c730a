package dev.cascade.linux;

import static dev.cascade.os.Errno.EAFNOSUPPORT;

import dev.cascade.engine.OutputExcerpt;
import dev.cascade.linux.kernel.Command;
import dev.cascade.linux.kernel.Credentials;
import dev.cascade.linux.kernel.Host;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.Tracer;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Image;
import dev.cascade.os.fs.OpenFile;
import dev.cascade.os.fs.OpenFile.Flag;
import dev.cascade.os.fs.Volume;
import dev.cascade.os.net.IpSocket;
import dev.cascade.random.RandomStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the files with which hosts begin, by a command that runs once in a JVM. It has the same
 * seed in each run and no network, and its clock stands an hour before the start of a run.
 */
public final class DiskImages {
  /** Recipes whose images are kept, for all their hosts; one of PostgreSQL takes some 30 MB. */
  private static final int KEPT_MAX = 8;

  /** The emulated time after which a set-up counts as hanging; a guess. */
  private static final Duration TIME_MAX = Duration.ofMinutes(30);

  private static final long START_NANOS = HostDisk.START_NANOS - TimeUnit.HOURS.toNanos(1);

  private static final List<String> FOLDERS =
      List.of(Command.HOME, "/tmp", "/var/tmp", "/run", "/dev", "/etc");

  /** Other hosts are left to the name server. */
  private static final List<Map.Entry<String, String>> SYSTEM_FILES =
      List.of(
          Map.entry("/etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:1000:1000::/data:/bin/sh\n"),
          Map.entry("/etc/group", "root:x:0:\napp:x:1000:\n"),
          Map.entry("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n"),
          Map.entry("/etc/hosts", "127.0.0.1 localhost\n"),
          Map.entry("/etc/resolv.conf", "nameserver 127.0.0.53\n"));

  private static final Map<Recipe, Map<String, FutureTask<Made>>> KEPT =
      new LinkedHashMap<>(KEPT_MAX, 1, true);

  /**
   * The way to an image.
   *
   * @param base null to begin with only the system's files
   * @param files texts by their absolute paths, which are written before the command runs
   * @param host the host that gets its own random bytes; empty if hosts share the image
   */
  public record Recipe(
      @Nullable Recipe base, Map<String, String> files, Command command, String host) {
    /** Creates one whose image hosts share. */
    public Recipe(@Nullable Recipe base, Map<String, String> files, Command command) {
      this(base, files, command, "");
    }

    public Recipe {
      files = Collections.unmodifiableMap(new TreeMap<>(files));
    }
  }

  /**
   * An image.
   *
   * @param binaries the real programs and libraries that have made it
   */
  public record Made(Image files, List<String> binaries) {}

  private DiskImages() {}

  /**
   * Returns an image, and makes it unless another run has done so or is doing that.
   *
   * @param progress runs now and then meanwhile
   */
  public static Made of(Recipe recipe, Runnable progress) {
    Map<String, FutureTask<Made>> byHost;
    FutureTask<Made> task;
    synchronized (KEPT) {
      Recipe forAll = new Recipe(recipe.base, recipe.files, recipe.command);
      byHost = KEPT.computeIfAbsent(forAll, any -> new TreeMap<>());
      task =
          byHost.computeIfAbsent(
              recipe.host, any -> new FutureTask<>(() -> make(recipe, progress)));
      if (KEPT.size() > KEPT_MAX) {
        KEPT.remove(KEPT.keySet().iterator().next());
      }
    }
    task.run();
    while (true) {
      try {
        return task.get(1, TimeUnit.SECONDS);
      } catch (TimeoutException busy) {
        progress.run();
      } catch (ExecutionException | InterruptedException failed) {
        synchronized (KEPT) {
          byHost.remove(recipe.host, task); // the cause may pass
        }
        throw failed.getCause() instanceof RuntimeException known
            ? known
            : new IllegalStateException(failed);
      }
    }
  }

  private static Made make(Recipe recipe, Runnable progress) {
    Workshop host = new Workshop();
    if (recipe.base != null) {
      Made base = of(recipe.base, progress);
      base.files.installOn(host.volume);
      host.binaries.addAll(base.binaries);
    }
    Tracer tracer = new Tracer();
    RandomStream seed = RandomStream.of(recipe.base == null ? 1 : 2);
    Linux linux =
        new Linux(
            host, tracer, recipe.command, recipe.host.isEmpty() ? seed : seed.fork(recipe.host));
    Machine machine = linux.machine;
    try {
      if (recipe.base == null) {
        installSystem(host.volume, recipe.command);
      }
      recipe.files.forEach((path, text) -> write(linux.disk.tree, path, text));
      tracer.run(() -> linux.launcher.start(machine.command));
      while (!machine.processes.hasEnded() && host.nowNanos < TIME_MAX.toNanos()) {
        host.nowNanos = tracer.call(linux::turn);
        progress.run();
      }
    } finally {
      tracer.run(linux::killAll);
      tracer.close();
    }
    if (!machine.processes.hasEnded() || machine.processes.exitStatus() != 0) {
      throw Machine.refusal(
          host.output.after(
              machine.processes.hasEnded() ? "The set-up fails." : "The set-up does not end."));
    }
    return new Made(new Image(host.volume), List.copyOf(host.binaries));
  }

  /** Writes and syncs files that take none of a program's space. */
  static void add(Volume volume, Map<String, String> files) {
    if (!files.isEmpty()) {
      FileTree tree = treeOf(volume);
      volume.withoutCharge(() -> files.forEach((path, text) -> write(tree, path, text)));
      volume.sync();
    }
  }

  private static FileTree treeOf(Volume volume) {
    return new FileTree(volume, FileTree.INSTALLER, FileTree.Mounts.NONE, Credentials.ONLY_USER);
  }

  /** The user owns all, so that a program can put its files anywhere. */
  private static void installSystem(Volume volume, Command command) {
    FileTree tree = treeOf(volume);
    tree.setAttributes(
        tree.find("/"), old -> old.withOwner(Credentials.ONLY_USER, Credentials.ONLY_USER));
    FOLDERS.forEach(tree::makeFolders);
    command.software().forEach(tree::makeFolders);
    if (command.app() != null) {
      tree.makeFolders(Command.APP);
    }
    SYSTEM_FILES.forEach(file -> write(tree, file.getKey(), file.getValue()));
  }

  private static void write(FileTree tree, String path, String text) {
    try {
      tree.makeFolders(path.substring(0, path.lastIndexOf('/')));
      OpenFile file = tree.open(path, EnumSet.of(Flag.WRONLY, Flag.CREAT, Flag.TRUNC), 0666);
      file.write(0, text.getBytes(StandardCharsets.UTF_8));
      file.close();
    } catch (Errno.Failure failure) {
      throw Machine.refusal(
          "The file (%s) cannot be installed: %s. Maybe its path clashes with another file?"
              .formatted(path, failure.errno.text));
    }
  }

  /** A host outside any run, whose syncs take no time. */
  private static final class Workshop implements Host {
    final Volume volume = new Volume(START_NANOS, 1);
    final OutputExcerpt output = new OutputExcerpt();
    final Set<String> binaries = new TreeSet<>();
    long nowNanos;

    @Override
    public String name() {
      return "set-up";
    }

    @Override
    public long monotonicNanos() {
      return nowNanos;
    }

    @Override
    public long wallNanos() {
      return START_NANOS + nowNanos;
    }

    @Override
    public boolean isHalted() {
      return false;
    }

    @Override
    public void wake() {}

    @Override
    public void printed(String line, boolean isError) {
      output.add(line);
    }

    @Override
    public void uses(String binary) {
      binaries.add(binary);
    }

    @Override
    public Volume volume() {
      return volume;
    }

    @Override
    public FileTree.Host disk() {
      return FileTree.INSTALLER;
    }

    @Override
    public long diskBytes() {
      return HostDisk.SHOWN_BYTES;
    }

    @Override
    public long withDisk(LongSupplier call) {
      if (nowNanos != Wait.NEVER) {
        volume.advance(nowNanos, wallNanos());
      }
      return call.getAsLong();
    }

    @Override
    public void sync(Volume.Sync sync, Runnable whenSafe) {
      sync.finish().run();
      whenSafe.run();
    }

    @Override
    public int ip() {
      throw EAFNOSUPPORT.failure();
    }

    @Override
    public IpSocket openSocket(boolean isStream) {
      throw EAFNOSUPPORT.failure();
    }
  }
}

package dev.cascade.jvm.disk;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.RealFile;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The paths outside a host's disk: a few devices, and the real files of the JDK and the class path.
 * These are only read, and show no real time, owner or link.
 */
final class MountedFiles implements FileTree.Mounts {
  private static final long RANDOM = Hash64.of("/dev/urandom");
  private static final List<String> DEVICES =
      List.of(
          "/dev/null",
          "/dev/zero",
          "/dev/random",
          "/dev/urandom",
          "/dev/stdin",
          "/dev/stdout",
          "/dev/stderr");

  /** The paths that describe the real machine, or that each host has itself. */
  private static final Pattern OF_SYSTEM =
      Pattern.compile(
          "/(tmp|root)?|/(proc|sys|dev|usr|lib\\w*|run|var/(run|lib))(/.*)?|/etc(/[^/]*)?");

  private final Set<String> roots = new LinkedHashSet<>(DEVICES);
  private final GuestJvm jvm;

  /** Whether other real files show too, as for a program of release 0.5. */
  boolean showsRealFiles;

  MountedFiles(GuestJvm jvm, Collection<Path> classPath) {
    this.jvm = jvm;
    roots.add(FileTree.normal(System.getProperty("java.home")));
    classPath.forEach(path -> roots.add(FileTree.normal(path.toString())));
  }

  @Override
  public boolean covers(String path) {
    return isBelowRoot(path) || shownFile(path) != null;
  }

  /** A program works in the root folder, which stands for the real working directory. */
  private @Nullable File shownFile(String path) {
    if (!showsRealFiles || isBelowRoot(path) || OF_SYSTEM.matcher(path).matches()) {
      return null;
    }
    File relative = new File("." + path);
    if (!relative.exists() && new File(path).isFile()) {
      return new File(path);
    }
    String top = path.replaceFirst("(?<=.)/.*", "");
    return !OF_SYSTEM.matcher(top).matches() && new File("." + top).exists() ? relative : null;
  }

  private boolean isBelowRoot(String path) {
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      if (roots.contains(path.substring(0, end))) {
        return true;
      }
    }
    return false;
  }

  @Override
  public @Nullable Inode find(String path) {
    if (DEVICES.contains(path)) {
      return new Device(path);
    }
    File real = Objects.requireNonNullElse(shownFile(path), new File(path));
    return real.isFile() || real.isDirectory()
        ? new RealFile(real, Hash64.of(real.getPath()) >>> 1, real.isFile() ? 0644 : 0755)
        : null;
  }

  private final class Device extends Inode {
    Device(String path) {
      super(Kind.DEVICE, path, DEVICES.indexOf(path), 0666, HostDisk.START_NANOS);
    }

    @Override
    public long size() {
      return 0;
    }

    @Override
    public int read(long at, byte[] into) {
      switch (path()) {
        case "/dev/random", "/dev/urandom" -> RandomStream.of(jvm.draw(RANDOM)).nextBytes(into);
        case "/dev/stdin" ->
            throw new IllegalStateException(
                "The program reads /dev/stdin, at which nobody types. Maybe give it a file?");
        case "/dev/zero" -> Arrays.fill(into, (byte) 0);
        default -> {
          return 0;
        }
      }
      return into.length;
    }

    @Override
    protected void accept(byte[] data) {
      if (path().equals("/dev/stdout") || path().equals("/dev/stderr")) {
        jvm.terminal().write(data, Internals.BYTES, data.length);
      }
    }
  }
}

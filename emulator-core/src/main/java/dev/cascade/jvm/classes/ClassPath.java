package dev.cascade.jvm.classes;

import dev.cascade.history.Invocation;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.hook.ProgramRewriter;
import dev.cascade.jvm.hook.StallPoints;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A program's jars and folders, with the classes that were read and rewritten. All runs share it.
 */
public final class ClassPath {
  /** Class paths that are kept; each may hold 100 MB. */
  private static final int KEPT_MAX = 8;

  private static final Map<List<Path>, ClassPath> KEPT = new LinkedHashMap<>(KEPT_MAX, 1, true);

  private final Map<Path, Source> sources = new LinkedHashMap<>();
  private final Map<String, List<Source>> byFolder = new LinkedHashMap<>();
  private final List<Source> folders = new ArrayList<>();
  private final Map<String, Optional<ClassFile>> classes = new ConcurrentHashMap<>();
  private final Map<String, List<URL>> resources = new ConcurrentHashMap<>();

  /** The times of the files that were looked for in folders; 0 for a missing one. */
  private final Map<File, Long> times = new ConcurrentHashMap<>();

  private final Map<String, Optional<String>> costProblems = new ConcurrentHashMap<>();
  final StallPoints stallPoints = new StallPoints(this::fileOf);
  private final URLClassLoader finder;
  private final List<Long> stamps;
  private final Map<List<Object>, SharedClasses> shared = new LinkedHashMap<>();

  /**
   * One element of the class path.
   *
   * @param jar null for a folder
   */
  record Source(Path path, URL url, @Nullable JarFile jar, @Nullable Manifest manifest) {
    byte @Nullable [] read(String name) throws IOException {
      if (jar == null) {
        File file = new File(path.toFile(), name);
        return file.isFile() ? Files.readAllBytes(file.toPath()) : null;
      }
      JarEntry entry = jar.getJarEntry(name);
      try (InputStream in = entry == null ? null : jar.getInputStream(entry)) {
        return in == null ? null : in.readAllBytes();
      }
    }
  }

  /** A class as it is stored. */
  static final class ClassFile {
    final Source source;
    final byte[] bytes;

    /** The rewritten class file with points for stalls (true), and without them (false). */
    private final Map<Boolean, Rewritten> rewritten = new TreeMap<>();

    private final Map<Adapter, byte[]> adapted = new ConcurrentHashMap<>(0);

    @SuppressWarnings("ArrayRecordComponent")
    private record Rewritten(byte[] given, byte[] result) {}

    private ClassFile(Source source, byte[] bytes) {
      this.source = source;
      this.bytes = bytes;
    }

    /** A jar's class counts only if it names the type, so that libraries keep their speed. */
    boolean mayHoldInvocation() {
      return source.jar() == null
          || new String(bytes, StandardCharsets.ISO_8859_1)
              .contains(Type.getInternalName(Invocation.class));
    }

    byte[] withHooksOf(Adapter adapter) {
      return adapted.computeIfAbsent(adapter, any -> adapter.hooks.rewrite(bytes));
    }

    /** Rewrites it for a fresh loader; another agent may have changed it first. */
    synchronized byte[] rewrite(
        byte[] file, byte @Nullable [] original, @Nullable StallPoints points) {
      Rewritten known = rewritten.get(points != null);
      if (known == null || !Arrays.equals(file, known.given)) {
        known =
            new Rewritten(
                Arrays.equals(file, bytes) ? bytes : file,
                ProgramRewriter.rewrite(
                    file, original, null, false, List.of(), mayHoldInvocation(), points));
        rewritten.put(points != null, known);
      }
      return known.result;
    }
  }

  private ClassPath(List<Path> paths) {
    paths.forEach(this::add);
    stamps = stampsOfJars();
    finder = new URLClassLoader(urls(), ClassLoader.getPlatformClassLoader());
  }

  /**
   * Opens jars and folders, and those that their manifests name.
   *
   * @throws IllegalArgumentException if one cannot be read
   */
  public static synchronized ClassPath of(List<Path> paths) {
    ClassPath found =
        KEPT.compute(
            paths.stream().map(path -> path.toAbsolutePath().normalize()).toList(),
            (all, old) -> old != null && old.isCurrent() ? old : new ClassPath(all));
    if (KEPT.size() > KEPT_MAX) {
      KEPT.remove(KEPT.keySet().iterator().next());
    }
    return found;
  }

  private boolean isCurrent() {
    return stamps.equals(stampsOfJars())
        && times.entrySet().stream().allMatch(one -> one.getKey().lastModified() == one.getValue());
  }

  /** Their sizes and times, as a build may replace a jar while this JVM lives. */
  private List<Long> stampsOfJars() {
    return sources.values().stream()
        .filter(source -> source.jar() != null)
        .map(source -> source.path().toFile())
        .flatMap(jar -> Stream.of(jar.length(), jar.lastModified()))
        .toList();
  }

  private void add(Path path) {
    if (sources.containsKey(path)) {
      return;
    }
    try {
      JarFile jar =
          Files.isDirectory(path)
              ? null
              : new JarFile(path.toFile(), false, JarFile.OPEN_READ, Runtime.version());
      Source source =
          new Source(path, path.toUri().toURL(), jar, jar == null ? null : jar.getManifest());
      sources.put(path, source);
      if (jar == null) {
        folders.add(source);
        byFolder.values().forEach(list -> list.add(source));
      } else {
        jar.versionedStream()
            .map(entry -> JdkClasses.packageOf(entry.getName()))
            .distinct()
            .forEach(
                folder ->
                    byFolder.computeIfAbsent(folder, any -> new ArrayList<>(folders)).add(source));
      }
      linksOf(source).forEach(this::add);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "The jar (%s) %s."
              .formatted(
                  path,
                  Files.exists(path)
                      ? "cannot be read: " + unreadable.getMessage()
                      : "does not exist"),
          unreadable);
    }
  }

  private static List<Path> linksOf(Source source) {
    String links =
        source.manifest() == null
            ? null
            : source.manifest().getMainAttributes().getValue("Class-Path");
    List<Path> paths = new ArrayList<>();
    for (String link :
        links == null || links.isBlank() ? new String[0] : links.strip().split(" +")) {
      try {
        paths.add(Path.of(source.path().toUri().resolve(link)).normalize());
      } catch (IllegalArgumentException | FileSystemNotFoundException noFile) {
        // The JVM skips it too.
      }
    }
    return paths.stream().filter(Files::exists).toList();
  }

  /** The absolute paths of all its jars and folders. */
  public List<Path> paths() {
    return List.copyOf(sources.keySet());
  }

  /**
   * The real files that a program may read. A main jar that names other jars brings its whole
   * folder.
   */
  public List<Path> filesOf(String main) {
    List<Path> all = new ArrayList<>(paths());
    for (Source source : sources.values()) {
      Manifest manifest = source.manifest();
      if (manifest != null
          && main.equals(manifest.getMainAttributes().getValue("Main-Class"))
          && manifest.getMainAttributes().getValue("Class-Path") != null
          && source.path().getNameCount() > 2) { // a folder such as /tmp stays the host's own
        all.add(Objects.requireNonNull(source.path().getParent()));
      }
    }
    return all;
  }

  public URL[] urls() {
    return sources.values().stream().map(Source::url).toArray(URL[]::new);
  }

  List<Source> sources() {
    return List.copyOf(sources.values());
  }

  /** Takes a name with slashes, and returns null if there is no such class. */
  public byte @Nullable [] fileOf(String name) {
    ClassFile file = find(name);
    return file == null ? null : file.bytes;
  }

  public boolean hasClass(String name) {
    return find(name.replace('.', '/')) != null;
  }

  /** Whether a class is in a folder, or in the jar of the main class. */
  public boolean isOwn(String name, String mainClass) {
    ClassFile file = find(name.replace('.', '/'));
    ClassFile main = find(mainClass.replace('.', '/'));
    return file != null
        && (file.source.jar() == null
            || (main != null && main.source.path().equals(file.source.path())));
  }

  /** Whether the variables and fields of a class are searched for a driver's operations. */
  public boolean mayHoldInvocation(String name) {
    ClassFile file = find(name.replace('.', '/'));
    return file != null && file.mayHoldInvocation();
  }

  /** Returns why a method cannot have a cost here, with a suggestion; empty if it can. */
  public Optional<String> problemOfCost(String method) {
    return costProblems.computeIfAbsent(method, new MethodSearch(this)::problemOf);
  }

  /** Whether it has a class whose code calls one of some methods of another. */
  public boolean calls(String name, Class<?> owner, List<String> methods) {
    ClassFile file = find(name.replace('.', '/'));
    ClassNode type = new ClassNode();
    if (file != null) {
      new ClassReader(file.bytes).accept(type, ClassReader.SKIP_DEBUG);
    }
    return type.methods.stream()
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .anyMatch(
            one ->
                one instanceof MethodInsnNode call
                    && call.owner.equals(Type.getInternalName(owner))
                    && methods.contains(call.name));
  }

  /** Takes a name with slashes, and returns null if there is no such class. */
  @Nullable ClassFile find(String name) {
    return classes.computeIfAbsent(name, this::read).orElse(null);
  }

  private Optional<ClassFile> read(String name) {
    try {
      for (Source source : byFolder.getOrDefault(JdkClasses.packageOf(name), folders)) {
        if (source.jar() == null) {
          noteTime(source, name + ".class");
        }
        byte[] bytes = source.read(name + ".class");
        if (bytes != null) {
          return Optional.of(new ClassFile(source, bytes));
        }
      }
      return Optional.empty();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** A later build may also add the file. One missing folder stands for all that it would hold. */
  private void noteTime(Source folder, String name) {
    File file = folder.path().toFile();
    for (String part : name.split("/", -1)) {
      file = new File(file, part);
      if (times.containsKey(file)) {
        return;
      } else if (!file.isDirectory()) {
        times.putIfAbsent(file, file.lastModified());
        return;
      }
    }
  }

  /** Reads a resource that it has found. The JDK's cache of jars would outlast a rebuild. */
  byte[] read(String name, URL found) throws IOException {
    for (Source source : byFolder.getOrDefault(JdkClasses.packageOf(name), List.of())) {
      byte[] bytes =
          source.jar() != null && found.getPath().startsWith(source.url() + "!/")
              ? source.read(name)
              : null;
      if (bytes != null) {
        return bytes;
      }
    }
    try (InputStream in = found.openStream()) {
      return in.readAllBytes();
    }
  }

  /** Finds a resource in the JDK and on the class path. */
  List<URL> resources(String name) throws IOException {
    List<URL> found = resources.get(name);
    if (found == null) {
      folders.forEach(folder -> noteTime(folder, name));
      found = Collections.list(finder.getResources(name));
      resources.put(name, found);
    }
    return found;
  }

  /**
   * A loader keeps its open packages, costs, points for stalls and adapter, so each choice has its
   * own.
   */
  synchronized SharedClasses shared(
      List<Object> choice, Function<SharedClasses, ProgramLoader> loader) {
    return shared.computeIfAbsent(choice, any -> new SharedClasses(loader));
  }
}

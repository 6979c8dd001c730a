package dev.cascade.engine.agent;

import dev.cascade.random.Hash64;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;

/** The user's classes that a test refers to, directly or not; libraries are no part of it. */
final class OwnCode {
  /** The tag of CONSTANT_Class (JVMS 4.4). */
  private static final int CLASS_TAG = 7;

  private final List<Class<?>> roots;
  private final Set<String> reached = new TreeSet<>();

  OwnCode(List<Class<?>> roots) {
    this.roots = roots;
  }

  /** Whether a class is in a folder, or in the jar of a root. */
  boolean isOwn(Class<?> type) {
    ProtectionDomain domain = type.getProtectionDomain();
    return Origins.isUsers(type)
        && (Origins.isInFolder(domain)
            || roots.stream().anyMatch(root -> root.getProtectionDomain().equals(domain)));
  }

  Optional<Class<?>> find(String name) {
    return roots.stream()
        .map(Class::getClassLoader)
        .distinct()
        .<Class<?>>flatMap(loader -> Stream.ofNullable(Origins.find(name, loader)))
        .findFirst();
  }

  boolean reaches(Class<?> type) {
    return reached().contains(type.getName());
  }

  /** The own classes, and those of libraries that they name. */
  Stream<Class<?>> classes() {
    return reached().stream()
        .<Class<?>>flatMap(name -> find(name).stream())
        .filter(Origins::isUsers);
  }

  private Set<String> reached() {
    if (reached.isEmpty()) {
      List<Class<?>> open = new ArrayList<>(roots);
      while (!open.isEmpty()) {
        for (String name : namedBy(open.remove(open.size() - 1))) {
          if (reached.add(name)) {
            find(name).filter(this::isOwn).ifPresent(open::add);
          }
        }
      }
    }
    return reached;
  }

  /** A hash of the own classes' files. */
  long hash() {
    return classes()
        .filter(this::isOwn)
        .flatMap(type -> fileOf(type).stream())
        .mapToLong(Hash64::of)
        .sum();
  }

  private static List<String> namedBy(Class<?> type) {
    return fileOf(type).map(OwnCode::namedIn).orElse(List.of());
  }

  private static Optional<byte[]> fileOf(Class<?> type) {
    try {
      return ClassFiles.of(type);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static List<String> namedIn(byte[] file) {
    ClassReader reader = ClassFiles.reader(file);
    char[] buffer = new char[reader.getMaxStringLength()];
    return IntStream.range(1, reader.getItemCount())
        .map(reader::getItem)
        .filter(offset -> offset > 0 && reader.readByte(offset - 1) == CLASS_TAG)
        .mapToObj(offset -> reader.readUTF8(offset, buffer).replace('/', '.'))
        .toList();
  }
}

package dev.cascade.jvm.classes;

import dev.cascade.jvm.hook.CostedMethods;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.node.Suggestion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * Looks for the method of a cost, also in the inner folders and jars that a program's own loader
 * may read.
 */
final class MethodSearch {
  private static final String CLASS = ".class";

  private final ClassPath path;

  /** The files of all classes that it has passed, without their ending. */
  private final Set<String> seen = new TreeSet<>();

  MethodSearch(ClassPath path) {
    this.path = path;
  }

  Optional<String> problemOf(String method) {
    try {
      return adviceFor(method)
          .map(advice -> "The cost (%s) matches no method. %s".formatted(method, advice));
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.of(
          "The class of the cost (%s) cannot be read: %s. Maybe build the jars again?"
              .formatted(method, unreadable.getMessage()));
    }
  }

  private Optional<String> adviceFor(String method) throws IOException {
    String owner = CostedMethods.classOf(method);
    if (JdkClasses.hasPackageOf(owner)) {
      return Optional.of("The JDK's methods cannot have one. Maybe name their caller?");
    }
    ClassNode type = find(owner);
    if (type == null) {
      return Optional.of(
          find(method.replace('.', '/')) != null
              ? "It is a class. Maybe add one of its methods?"
              : "The jars lack its class. " + adviceForClass(owner));
    }
    return hasCode(type, method) ? Optional.empty() : Optional.of(adviceForMethod(type, method));
  }

  private static boolean hasCode(ClassNode type, String method) {
    return type.methods.stream()
        .anyMatch(one -> CostedMethods.fits(method, one) && one.instructions.size() > 0);
  }

  private String adviceForMethod(ClassNode type, String method) throws IOException {
    if (type.methods.stream().anyMatch(one -> CostedMethods.fits(method, one))) {
      return "It is abstract or native. Maybe name a class that implements it, or its caller?";
    }
    String own = method.substring(method.lastIndexOf('.') + 1);
    for (ClassNode above = find(type.superName); above != null; above = find(above.superName)) {
      if (hasCode(above, method)) {
        return "It is inherited. Maybe \"%s.%s\"?".formatted(above.name.replace('/', '.'), own);
      }
    }
    String advice =
        Suggestion.maybe(
            own,
            type.methods.stream()
                .filter(
                    one -> (one.access & Opcodes.ACC_SYNTHETIC) == 0 && !one.name.startsWith("<"))
                .map(one -> own.contains("(") ? CostedMethods.signatureOf(one) : one.name)
                .distinct()
                .toList());
    return advice.isEmpty() ? "Maybe another class declares it?" : advice.strip();
  }

  /** Compares simple names, as the files of a fat jar have further folders before their package. */
  private String adviceForClass(String owner) throws IOException {
    String simple =
        Suggestion.nearest(simpleName(owner), seen.stream().map(MethodSearch::simpleName).toList())
            .orElse("");
    String file =
        seen.stream()
            .filter(one -> simpleName(one).equals(simple))
            .min(Comparator.comparingInt(one -> Suggestion.distance(owner, one)))
            .orElse(null);
    List<ClassNode> near = file == null ? List.of() : scan(file);
    return near.isEmpty()
        ? "Maybe add its jar?"
        : "Maybe \"%s\"?".formatted(near.get(0).name.replace('/', '.'));
  }

  private static String simpleName(String type) {
    return type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1);
  }

  private @Nullable ClassNode find(String type) throws IOException {
    if (JdkClasses.hasPackageOf(type)) {
      return null;
    }
    ClassPath.ClassFile file = path.find(type);
    return file != null
        ? parse(file.bytes)
        : scan(type).stream().filter(one -> one.name.equals(type)).findFirst().orElse(null);
  }

  /** Returns the classes whose files end with a name. */
  private List<ClassNode> scan(String type) throws IOException {
    List<ClassNode> found = new ArrayList<>();
    for (ClassPath.Source source : path.sources()) {
      for (String file : JarContents.files(List.of(source.path()), "")) {
        byte[] bytes = note(file, type) || file.endsWith(".jar") ? source.read(file) : null;
        if (bytes != null) {
          found.addAll(file.endsWith(CLASS) ? List.of(parse(bytes)) : scanInner(bytes, type));
        }
      }
    }
    return found;
  }

  private List<ClassNode> scanInner(byte[] jar, String type) throws IOException {
    List<ClassNode> found = new ArrayList<>();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (note(entry.getName(), type)) {
          found.add(parse(in.readAllBytes()));
        }
      }
    }
    return found;
  }

  /** Notes a file, and returns whether it may have a class. */
  private boolean note(String file, String type) {
    if (file.endsWith(CLASS)) {
      seen.add(file.substring(0, file.length() - CLASS.length()));
    }
    return ("/" + file).endsWith("/" + type + CLASS);
  }

  private static ClassNode parse(byte[] file) {
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, ClassReader.SKIP_DEBUG);
    return type;
  }
}

package dev.cascade.jvm.hook;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/** Reads the class files of the running JDK, without loading their classes. */
public final class JdkClasses {
  private static final Map<String, Module> BY_PACKAGE = new LinkedHashMap<>();

  /** Bounded by the classes that hooks name, and their subclasses. */
  private static final Map<String, ClassNode> OUTLINES = new ConcurrentHashMap<>();

  static {
    for (Module module : ModuleLayer.boot().modules()) {
      if (contains(module)) {
        module.getPackages().forEach(name -> BY_PACKAGE.put(name.replace('.', '/'), module));
      }
    }
  }

  private JdkClasses() {}

  public static boolean contains(Module module) {
    return ModuleLayer.boot().equals(module.getLayer())
        && (module.getName().startsWith("java.") || module.getName().startsWith("jdk."));
  }

  /** Whether the JDK has the package of a class, which is named with slashes. */
  public static boolean hasPackageOf(String name) {
    return BY_PACKAGE.containsKey(packageOf(name));
  }

  public static String packageOf(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('/')));
  }

  /** Returns null if there is no such class. */
  public static byte @Nullable [] file(String name) {
    Module module = BY_PACKAGE.get(packageOf(name));
    try (InputStream in = module == null ? null : module.getResourceAsStream(name + ".class")) {
      return in == null ? null : in.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns a class's members without their code; null if there is no such class. */
  static @Nullable ClassNode outline(String name) {
    ClassNode outline = OUTLINES.get(name);
    byte[] file = outline == null ? file(name) : null;
    if (file != null) {
      outline = new ClassNode();
      new ClassReader(file).accept(outline, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
      OUTLINES.put(name, outline);
    }
    return outline;
  }

  /** Returns the class from which another one has a field; Object if it is not found. */
  static String declaringField(String owner, String name) {
    ClassNode type = outline(owner);
    if (type == null || type.superName == null) {
      return Code.OBJECT;
    }
    for (FieldNode field : type.fields) {
      if (field.name.equals(name)) {
        return owner;
      }
    }
    return declaringField(type.superName, name);
  }

  /** Returns the class from which another one has a method; Object if it is not found. */
  static String declaring(String owner, String name, String descriptor) {
    ClassNode type = outline(owner);
    if (type == null || type.superName == null) {
      return Code.OBJECT;
    }
    for (MethodNode method : type.methods) {
      if (method.name.equals(name) && method.desc.equals(descriptor)) {
        return owner;
      }
    }
    return declaring(type.superName, name, descriptor);
  }
}

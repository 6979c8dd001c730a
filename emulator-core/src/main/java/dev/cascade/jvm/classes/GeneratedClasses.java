package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/**
 * The classes that programs define in a shared loader. Each process must define one before it sees
 * it, and all must give the same code.
 */
public final class GeneratedClasses {
  private final SharedClasses shared;
  private final Map<String, ByteBuffer> files = new ConcurrentHashMap<>();
  private final Map<String, Class<?>> classes = new LinkedHashMap<>();

  GeneratedClasses(SharedClasses shared) {
    this.shared = shared;
  }

  /** Returns a class, unless only other processes have defined it. */
  static Class<?> visible(Class<?> type) throws ClassNotFoundException {
    SharedClasses shared = SharedClasses.of(type);
    GuestThread thread = GuestThread.carried();
    if (shared != null
        && thread != null
        && shared.generated.files.containsKey(type.getName())
        && !thread.jvm().part(Loaders.class).generated.contains(type.getName())) {
      throw new ClassNotFoundException(type.getName());
    }
    return type;
  }

  public static boolean isForSharedLoader(@Nullable ClassLoader loader) {
    return loader instanceof ProgramLoader own && own.shared != null;
  }

  @Hook(
      at = INSTEAD,
      of = "java/lang/ClassLoader.defineClass(Ljava/lang/String;[BIILjava/security/",
      when = "isForSharedLoader")
  public static Class<?> define(
      ClassLoader loader,
      @Nullable String name,
      byte[] bytes,
      int from,
      int length,
      @Nullable ProtectionDomain domain) {
    GeneratedClasses all = Objects.requireNonNull(((ProgramLoader) loader).shared).generated;
    byte[] file = Arrays.copyOfRange(bytes, from, from + length);
    String actual = new ClassReader(file).getClassName().replace('/', '.');
    if (!GuestJvm.current().part(Loaders.class).generated.add(actual)) {
      throw new LinkageError("attempted duplicate class definition for " + actual);
    }
    ByteBuffer first = all.files.computeIfAbsent(actual, any -> ByteBuffer.wrap(file));
    if (!first.equals(ByteBuffer.wrap(file))
        && !Outside.get(
            () -> Arrays.equals(withNumberedFields(first.array()), withNumberedFields(file)))) {
      throw SharedClasses.refuse(
          "generates different classes with one name (%s)".formatted(actual));
    }
    return Outside.get(() -> all.defineOnce(actual, file, domain));
  }

  /** Generators give random names to private synthetic fields, which no other class uses. */
  private static byte[] withNumberedFields(byte[] file) {
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, 0);
    int hidden = Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC;
    Map<String, String> names = new LinkedHashMap<>();
    for (FieldNode field : type.fields) {
      if ((field.access & hidden) == hidden) {
        names.put(type.name + "." + field.name, "/" + names.size());
      }
    }
    ClassWriter numbered = new ClassWriter(0);
    type.accept(new ClassRemapper(numbered, new SimpleRemapper(Opcodes.ASM9, names)));
    return numbered.toByteArray();
  }

  private synchronized Class<?> defineOnce(
      String name, byte[] file, @Nullable ProtectionDomain domain) {
    return classes.computeIfAbsent(
        name, any -> UNSAFE.defineClass(name, file, 0, file.length, shared.loader, domain));
  }

  public static boolean isSharedLookup(MethodHandles.Lookup lookup) {
    return isForSharedLoader(lookup.lookupClass().getClassLoader());
  }

  @Hook(
      at = INSTEAD,
      of = "java/lang/invoke/MethodHandles$Lookup.defineClass",
      when = "isSharedLookup")
  public static Class<?> defineBeside(MethodHandles.Lookup lookup, byte[] file) {
    return define(
        lookup.lookupClass().getClassLoader(),
        null,
        file,
        0,
        file.length,
        lookup.lookupClass().getProtectionDomain());
  }
}

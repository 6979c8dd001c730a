package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Hook.At.OUTSIDE;

import dev.cascade.jvm.hook.CoverageProbes;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.hook.StaticLayout;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.IdentityHashes;
import dev.cascade.jvm.process.Outside;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.SerialVersionUIDAdder;
import org.objectweb.asm.tree.ClassNode;

/** Class loading and reflection, with fresh and with shared classes. */
public final class LoadingHooks {
  private static final String CLASS = "java/lang/Class.";
  private static final String LOADER = "java/lang/ClassLoader.";
  private static final String BUILT_IN = "jdk/internal/loader/BuiltinClassLoader.";
  private static final String LINKER = "java/lang/invoke/MethodHandleNatives.";
  private static final long DEFAULT =
      Internals.UNSAFE.objectFieldOffset(Method.class, "annotationDefault");
  private static final long MODIFIERS =
      Internals.UNSAFE.objectFieldOffset(Method.class, "modifiers");
  private static final ClassLoader CASCADE = LoadingHooks.class.getClassLoader();

  private static final Comparator<Executable> ORDER =
      Comparator.comparing(Executable::getName)
          .thenComparingInt(Executable::getParameterCount)
          .thenComparing(Executable::toString);

  private static final ClassValue<Map<String, Boolean>> INHERITED =
      new ClassValue<>() {
        @Override
        protected Map<String, Boolean> computeValue(Class<?> type) {
          return new ConcurrentHashMap<>();
        }
      };

  private LoadingHooks() {}

  /** The real JVM loads its own classes and libraries once, and from real files. */
  @Hook(
      at = OUTSIDE,
      of = {
        BUILT_IN + "loadClassOrNull",
        BUILT_IN + "findClass",
        BUILT_IN + "findResource",
        BUILT_IN + "findResources",
        BUILT_IN + "findResourceAsStream",
        "jdk/internal/loader/BootLoader.loadLibrary",
        "jdk/internal/loader/BootLoader.getDefinedPackage",
        LOADER + "loadLibrary",
        LOADER + "findNative",
        "sun/instrument/InstrumentationImpl.transform"
      })
  public static void loadReally() {}

  @Hook(at = OUTSIDE, of = LOADER + "loadClass(Ljava/lang/String;)")
  @SuppressWarnings("ReferenceEquality")
  public static boolean loadsCascade(Object loader) {
    return loader == CASCADE;
  }

  /**
   * Linking calls hooks, which may need linking themselves: for a lambda, or for a coverage agent.
   */
  @Hook(
      at = OUTSIDE,
      of = {
        LINKER + "linkCallSite",
        LINKER + "linkDynamicConstant",
        LINKER + "linkMethodHandleConstant"
      })
  public static boolean linksCascade(Class<?> caller) {
    return loadsCascade(caller.getClassLoader());
  }

  @Hook(at = INSTEAD, of = LOADER + "getSystemClassLoader")
  public static ClassLoader systemLoader() {
    return GuestJvm.current().part(Loaders.class).system();
  }

  @Hook(at = AFTER, of = LOADER + "<init>(Ljava/lang/Void;")
  public static void created(ClassLoader loader) {
    if (!loader.getClass().getName().startsWith("jdk.internal.reflect.")) {
      GuestJvm.current().part(Loaders.class).add(loader);
    }
  }

  /** The JVM calls it for each new class, before real code can hash that. */
  @Hook(at = BEFORE, of = LOADER + "addClass", onEveryThread = true)
  public static void defined(ClassLoader loader, Class<?> type) {
    IdentityHashes.stampIdentity(type);
  }

  /** No transformer sees a hidden class. The JDK's own, for lambdas and switches, are synthetic. */
  @Hook(
      at = BEFORE,
      of = {
        "java/lang/invoke/MethodHandles$Lookup.defineHiddenClass",
        "java/lang/invoke/MethodHandles$Lookup.defineHiddenClassWithClassData"
      })
  public static byte[] defineHidden(Object lookup, byte[] file) {
    Outside.beginOutside(true);
    try {
      ClassReader header = new ClassReader(file);
      boolean isJdks =
          (header.getAccess() & Opcodes.ACC_SYNTHETIC) != 0 && header.getClassName().contains("$$");
      return isJdks || JdkClasses.hasPackageOf(header.getClassName())
          ? file
          : Loaders.rewriteOwn(file);
    } finally {
      Outside.endOutside();
    }
  }

  /** Gives back the modifier that rewriting has replaced by a mark. */
  @Hook(at = AFTER, of = "jdk/internal/reflect/Reflection.filterMethods", onEveryThread = true)
  public static Method[] withSynchronized(Method[] methods) {
    for (Method one : methods) {
      if ((one.getModifiers() & Modifier.ABSTRACT) == 0
          && Internals.UNSAFE.getReference(one, DEFAULT) != null) {
        Internals.UNSAFE.putReference(one, DEFAULT, null);
        Internals.UNSAFE.putInt(one, MODIFIERS, one.getModifiers() | Modifier.SYNCHRONIZED);
      }
    }
    return methods;
  }

  /** HotSpot orders members by the addresses of their names. */
  @Hook(
      at = AFTER,
      of = {
        CLASS + "getDeclaredMethods",
        CLASS + "getMethods",
        CLASS + "getDeclaredConstructors",
        CLASS + "getConstructors"
      })
  public static Executable[] inOrder(Executable[] members) {
    int count = 0;
    for (Executable one : members) {
      if (!one.getName().equals(StaticLayout.INITIALIZER)
          && !CoverageProbes.isMember(one.getName())) {
        members[count++] = one;
      }
    }
    Arrays.sort(members, 0, count, ORDER);
    return count == members.length ? members : Arrays.copyOf(members, count);
  }

  /** A program must do the same with and without a coverage agent. */
  @Hook(
      at = AFTER,
      of = {CLASS + "getDeclaredFields", CLASS + "getFields"})
  public static Field[] withoutProbes(Field[] fields) {
    int count = 0;
    for (Field one : fields) {
      if (!CoverageProbes.isMember(one.getName())) {
        fields[count++] = one;
      }
    }
    return count == fields.length ? fields : Arrays.copyOf(fields, count);
  }

  /** The default depends on modifiers and members that rewriting changes. */
  @Hook(at = AFTER, of = "java/io/ObjectStreamClass.computeDefaultSUID")
  public static long serialVersion(long computed, Class<?> type) throws IOException {
    boolean isRewritten =
        computed != 0 && !type.isArray() && !JdkClasses.contains(type.getModule());
    try (InputStream in =
        isRewritten
            ? type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")
            : null) {
      ClassNode original = new ClassNode();
      if (in != null) {
        new ClassReader(in).accept(new SerialVersionUIDAdder(original), ClassReader.SKIP_CODE);
      }
      return original.fields.stream()
          .filter(field -> field.name.equals("serialVersionUID") && field.value instanceof Long)
          .mapToLong(field -> (Long) field.value)
          .findFirst()
          .orElse(computed);
    }
  }

  /**
   * Whether a call reaches a method of the JDK, and not one that hides or overrides it.
   *
   * @param receiver its class, for a call that is not virtual
   */
  @Hook(at = ENTRY)
  public static boolean inherits(@Nullable Object receiver, String method) {
    if (receiver == null) {
      return false;
    }
    Class<?> type = receiver instanceof Class<?> named ? named : receiver.getClass();
    return INHERITED.get(type).computeIfAbsent(method, any -> resolves(type, method));
  }

  private static boolean resolves(Class<?> type, String method) {
    int dot = method.indexOf('.');
    Class<?> declaring = Internals.type(method.substring(0, dot));
    if (!declaring.isAssignableFrom(type)) {
      return false;
    }
    try {
      MethodType signature =
          MethodType.fromMethodDescriptorString(method.substring(method.indexOf('(')), null);
      return type.getMethod(
                  method.substring(dot + 1, method.indexOf('(')), signature.parameterArray())
              .getDeclaringClass()
          == declaring;
    } catch (NoSuchMethodException hidden) {
      return false;
    }
  }
}

package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import dev.cascade.engine.agent.Agent;
import dev.cascade.engine.agent.Origins;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/** Reaches the private members of the JDK. Its first use loads an agent. */
public final class Internals {
  private static final String JDK_UNSAFE = "jdk/internal/misc/Unsafe";

  public static final Instrumentation AGENT = Agent.instrumentation();

  public static final RawMemory UNSAFE = new UnsafeLoader().create();

  /** The JDK's own lookup, to which everything is accessible. */
  public static final MethodHandles.Lookup LOOKUP = trustedLookup();

  /** The offset of the first element in an array of bytes. */
  public static final long BYTES = constant("ARRAY_BYTE_BASE_OFFSET");

  private Internals() {}

  /** Exports the JDK's package to one generated class, and so not to the user's class path. */
  private static final class UnsafeLoader extends ClassLoader implements Origins.Isolated {
    UnsafeLoader() {
      super(Internals.class.getClassLoader());
    }

    RawMemory create() {
      AGENT.redefineModule(
          Object.class.getModule(),
          Set.of(),
          Map.of("jdk.internal.misc", Set.of(getUnnamedModule())),
          Map.of(),
          Set.of(),
          Map.of());
      String api = Type.getInternalName(RawMemory.class);
      ClassWriter type = Code.newClass(ACC_FINAL, api + "$Jdk", "java/lang/Object", api);
      for (Method method : RawMemory.class.getMethods()) {
        String descriptor = Type.getMethodDescriptor(method);
        GeneratorAdapter code = Code.newMethod(type, 0, method.getName(), descriptor);
        code.visitMethodInsn(
            INVOKESTATIC, JDK_UNSAFE, "getUnsafe", "()L" + JDK_UNSAFE + ";", false);
        Code.forward(code, INVOKEVIRTUAL, JDK_UNSAFE, method.getName(), descriptor);
      }
      byte[] file = type.toByteArray();
      try {
        return defineClass(null, file, 0, file.length)
            .asSubclass(RawMemory.class)
            .getConstructor()
            .newInstance();
      } catch (ReflectiveOperationException unfit) {
        throw missing(unfit);
      }
    }
  }

  private static MethodHandles.Lookup trustedLookup() {
    try {
      Field field = MethodHandles.lookup().getClass().getDeclaredField("IMPL_LOOKUP");
      return (MethodHandles.Lookup)
          Objects.requireNonNull(
              UNSAFE.getReference(UNSAFE.staticFieldBase(field), UNSAFE.staticFieldOffset(field)));
    } catch (NoSuchFieldException unfit) {
      throw missing(unfit);
    }
  }

  /** Returns a numeric constant of the JDK's Unsafe. */
  public static long constant(String name) {
    try {
      return ((Number) call(LOOKUP.unreflectGetter(type(JDK_UNSAFE).getField(name)))).longValue();
    } catch (ReflectiveOperationException unfit) {
      throw missing(unfit);
    }
  }

  /** Loads a class of the JDK, without initializing it. */
  public static Class<?> type(String name) {
    try {
      return Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
    } catch (ClassNotFoundException unfit) {
      throw missing(unfit);
    }
  }

  /** Finds a method of the JDK, or with the name {@code <init>} a constructor. */
  public static MethodHandle method(String owner, String name, Class<?>... parameters) {
    try {
      return name.equals("<init>")
          ? LOOKUP.unreflectConstructor(type(owner).getDeclaredConstructor(parameters))
          : LOOKUP.unreflect(type(owner).getDeclaredMethod(name, parameters));
    } catch (ReflectiveOperationException unfit) {
      throw missing(unfit);
    }
  }

  /** Calls a method, and passes on whatever it throws. */
  public static Object call(MethodHandle method, @Nullable Object... arguments) {
    try {
      return method.invokeWithArguments(arguments);
    } catch (Throwable thrown) {
      throw rethrow(thrown);
    }
  }

  /** Throws even a checked exception; never returns. */
  public static Error rethrow(Throwable thrown) {
    UNSAFE.throwException(thrown);
    return new AssertionError(thrown);
  }

  private static LinkageError missing(ReflectiveOperationException cause) {
    return new LinkageError(cause.toString(), cause);
  }
}

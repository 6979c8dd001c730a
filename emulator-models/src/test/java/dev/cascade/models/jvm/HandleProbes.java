package dev.cascade.models.jvm;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.runtime.SwitchBootstraps;
import java.util.List;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Static fields behind addresses, handles and call sites, as Scala's compilers use them (issue 85).
 */
final class HandleProbes {
  private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

  private HandleProbes() {}

  static final class Lazy {
    static volatile Object other = "other";
    static volatile Object value;
    static long bitmap = 1;
    static short small = -3;
  }

  private static Object unsafe(String name, Object... arguments) throws Exception {
    Field instance = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    Method method =
        Stream.of(instance.getType().getMethods())
            .filter(
                one -> one.getName().equals(name) && one.getParameterCount() == arguments.length)
            .findFirst()
            .orElseThrow();
    return method.invoke(instance.get(null), arguments);
  }

  private static Object offsetOf(String field) throws Exception {
    return unsafe("staticFieldOffset", Lazy.class.getDeclaredField(field));
  }

  @Gives("[other, true, false, first, true, 3, -3, other]")
  public static Object staticFieldOffsets() throws Exception {
    Object base = unsafe("staticFieldBase", Lazy.class.getDeclaredField("small"));
    return List.of(
        Lazy.other,
        unsafe("compareAndSwapObject", Lazy.class, offsetOf("value"), null, "first"),
        unsafe("compareAndSwapObject", Lazy.class, offsetOf("value"), null, "second"),
        Lazy.value,
        unsafe("compareAndSwapLong", Lazy.class, offsetOf("bitmap"), 1L, 3L),
        Lazy.bitmap,
        unsafe("getShort", base, offsetOf("small")),
        unsafe("getObjectVolatile", base, offsetOf("other")));
  }

  static class Counters {
    static final Object FIXED = new Object();
    static volatile String name;
    static int count = -1;
    static byte tiny = -2;
    static double ratio;
  }

  static final class MoreCounters extends Counters {}

  @Gives("[true, first, -2, 3, 1, 2.5, false]")
  public static Object staticFieldHandles() throws Throwable {
    LOOKUP
        .findStaticSetter(Counters.class, "ratio", double.class)
        .invokeExact(Counters.ratio + 2.5);
    VarHandle name = LOOKUP.findStaticVarHandle(Counters.class, "name", String.class);
    VarHandle tiny = LOOKUP.unreflectVarHandle(Counters.class.getDeclaredField("tiny"));
    LOOKUP.findStaticVarHandle(MoreCounters.class, "count", int.class).getAndAdd(2);
    return List.of(
        name.compareAndSet((String) null, "first"),
        Counters.name,
        tiny.getAndAdd((byte) 5),
        Counters.tiny,
        Counters.count,
        LOOKUP.unreflectGetter(Counters.class.getDeclaredField("ratio")).invoke(),
        LOOKUP
            .findStaticVarHandle(Counters.class, "FIXED", Object.class)
            .isAccessModeSupported(VarHandle.AccessMode.SET));
  }

  static final Object SYMBOL = new Object();
  private static int links;

  static CallSite bootstrap(
      MethodHandles.Lookup caller, String name, MethodType type, Object... steps) {
    links += (Integer) steps[0];
    return new ConstantCallSite(MethodHandles.constant(Object.class, SYMBOL));
  }

  @Gives("[true, true, 1]")
  public static Object ownBootstrapMethod() throws Exception {
    String own = HandleProbes.class.getName().replace('.', '/');
    String signature =
        methodType(
                CallSite.class,
                MethodHandles.Lookup.class,
                String.class,
                MethodType.class,
                Object[].class)
            .descriptorString();
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(Opcodes.V17, 0, own + "Literal", null, "java/lang/Object", null);
    MethodVisitor code =
        type.visitMethod(Opcodes.ACC_STATIC, "get", "()Ljava/lang/Object;", null, null);
    code.visitInvokeDynamicInsn(
        "symbol",
        "()Ljava/lang/Object;",
        new Handle(Opcodes.H_INVOKESTATIC, own, "bootstrap", signature, false),
        1);
    code.visitInsn(Opcodes.ARETURN);
    code.visitMaxs(0, 0);
    Method get = LOOKUP.defineClass(type.toByteArray()).getDeclaredMethod("get");
    return List.of(SYMBOL.equals(get.invoke(null)), SYMBOL.equals(get.invoke(null)), links);
  }

  private static final ClassValue<Object> SYMBOLS =
      new ClassValue<>() {
        @Override
        protected Object computeValue(Class<?> type) {
          return SYMBOL;
        }
      };

  @Gives("[true, true]")
  public static Object classValue() {
    return List.of(
        SYMBOL.equals(SYMBOLS.get(Lazy.class)), SYMBOL.equals(SYMBOLS.get(String.class)));
  }

  enum Size {
    SMALL,
    LARGE
  }

  @Gives("[0, 1, 1, 2, -1]")
  public static Object patternSwitchOnEnum() throws Throwable {
    CallSite site =
        SwitchBootstraps.enumSwitch(
            LOOKUP, "choose", methodType(int.class, Size.class, int.class), "LARGE", Size.class);
    MethodHandle choice = site.getTarget();
    return List.of(
        choice.invoke(Size.LARGE, 0),
        choice.invoke(Size.SMALL, 0),
        choice.invoke(Size.LARGE, 1),
        choice.invoke(Size.LARGE, 2),
        choice.invoke((Size) null, 0));
  }
}

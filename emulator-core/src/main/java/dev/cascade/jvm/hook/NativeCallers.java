package dev.cascade.jvm.hook;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Generates methods that call a native method as a program's code does: through its hooks. */
public final class NativeCallers {
  /** Bounded by the JDK's public native methods. */
  private static final Map<Method, Method> CALLERS = new ConcurrentHashMap<>();

  private NativeCallers() {}

  /** Whether any hooked native method has this name. */
  public static boolean isHookedName(String name) {
    return JdkRewriter.installed().table.hasNative(name)
        || name.equals("hashCode")
        || name.equals("identityHashCode");
  }

  /** Whether the direct calls of a native method are rewritten. */
  public static boolean isHooked(Method method) {
    String owner = Type.getInternalName(method.getDeclaringClass());
    String descriptor = Type.getMethodDescriptor(method);
    return JdkClasses.hasPackageOf(owner)
        && (Calls.stampFor(owner, method.getName(), descriptor) != null
            || JdkRewriter.installed()
                    .table
                    .target(
                        owner, method.getName(), descriptor, Code.isStatic(method.getModifiers()))
                != null);
  }

  /** Returns a static method that takes any receiver first. Call it outside the emulation. */
  public static Method of(Method target) {
    return CALLERS.computeIfAbsent(target, NativeCallers::generate);
  }

  private static Method generate(Method target) {
    String owner = Type.getInternalName(target.getDeclaringClass());
    String descriptor = Type.getMethodDescriptor(target);
    boolean isStatic = Code.isStatic(target.getModifiers());
    Type[] operands = Code.operands(owner, isStatic, descriptor).toArray(Type[]::new);
    ClassWriter type =
        Code.newClass(
            Opcodes.ACC_FINAL, Type.getInternalName(NativeCallers.class) + "$Caller", Code.OBJECT);
    Code.forward(
        Code.newMethod(
            type,
            Opcodes.ACC_STATIC,
            "call",
            Type.getMethodDescriptor(Type.getReturnType(target), operands)),
        isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL,
        owner,
        target.getName(),
        descriptor);
    byte[] file =
        ProgramRewriter.rewrite(type.toByteArray(), null, null, false, List.of(), false, null);
    try {
      return MethodHandles.lookup()
          .defineHiddenClass(file, true)
          .lookupClass()
          .getDeclaredMethods()[0];
    } catch (IllegalAccessException unfit) {
      throw new LinkageError("No caller of %s can be defined.".formatted(target), unfit);
    }
  }
}

package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.hook.NativeCallers;
import dev.cascade.jvm.process.Outside;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies the hooks of native methods to calls by reflection and by method handles. */
public final class IndirectCallHooks {
  private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";

  private IndirectCallHooks() {}

  public static boolean isHooked(Method method) {
    return Modifier.isNative(method.getModifiers())
        && NativeCallers.isHookedName(method.getName())
        && Outside.get(() -> NativeCallers.isHooked(method));
  }

  @Hook(at = INSTEAD, of = "java/lang/reflect/Method.invoke", when = "isHooked")
  public static @Nullable Object invoke(
      Method method, @Nullable Object receiver, Object @Nullable [] arguments)
      throws ReflectiveOperationException {
    List<Object> operands =
        new ArrayList<>(arguments == null ? List.of() : Arrays.asList(arguments));
    if (!Modifier.isStatic(method.getModifiers())) {
      operands.add(0, Objects.requireNonNull(receiver));
    }
    return callerOf(method).invoke(null, operands.toArray());
  }

  private static Method callerOf(Method method) {
    Class<?> owner = method.getDeclaringClass();
    if (!Modifier.isPublic(method.getModifiers() & owner.getModifiers())
        || !owner.getModule().isExported(owner.getPackageName())) {
      RefusalHooks.refuseNative("%s.%s by reflection".formatted(owner.getName(), method.getName()));
    }
    return Outside.get(() -> NativeCallers.of(method));
  }

  @Hook(
      at = AFTER,
      of = {LOOKUP + "findStatic", LOOKUP + "findVirtual", LOOKUP + "findSpecial"})
  public static MethodHandle found(
      MethodHandle handle, MethodHandles.Lookup lookup, Class<?> owner, String name)
      throws ReflectiveOperationException {
    if (!NativeCallers.isHookedName(name) || !isOfProgram(lookup)) {
      return handle;
    }
    MethodHandleInfo target;
    try {
      target = Internals.LOOKUP.revealDirect(handle);
    } catch (IllegalArgumentException adapted) { // as for a caller-sensitive method
      return handle;
    }
    if (!Modifier.isNative(target.getModifiers())) {
      return handle;
    }
    Method method =
        name.equals("hashCode") && target.getReferenceKind() == MethodHandleInfo.REF_invokeSpecial
            ? System.class.getMethod("identityHashCode", Object.class)
            : target.reflectAs(Method.class, Internals.LOOKUP);
    return isHooked(method)
        ? Internals.LOOKUP.unreflect(callerOf(method)).asType(handle.type())
        : handle;
  }

  @Hook(
      at = AFTER,
      of = {LOOKUP + "unreflect", LOOKUP + "unreflectSpecial"})
  public static MethodHandle unreflected(
      MethodHandle handle, MethodHandles.Lookup lookup, Method method)
      throws ReflectiveOperationException {
    return found(handle, lookup, method.getDeclaringClass(), method.getName());
  }

  @Hook(at = AFTER, of = LOOKUP + "bind")
  public static MethodHandle bound(
      MethodHandle handle,
      MethodHandles.Lookup lookup,
      Object receiver,
      String name,
      MethodType type)
      throws ReflectiveOperationException {
    return NativeCallers.isHookedName(name) && isOfProgram(lookup)
        ? lookup
            .findVirtual(receiver.getClass(), name, type)
            .bindTo(receiver)
            .withVarargs(handle.isVarargsCollector())
        : handle;
  }

  /** The JDK keeps its own handles for real threads too. The public lookup's class is Object. */
  private static boolean isOfProgram(MethodHandles.Lookup lookup) {
    return lookup.lookupModes() == MethodHandles.Lookup.UNCONDITIONAL
        || !lookup.hasFullPrivilegeAccess()
        || !JdkClasses.contains(lookup.lookupClass().getModule());
  }
}

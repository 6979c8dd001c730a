package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static java.lang.invoke.MethodType.methodType;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Outside;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the objects of the first process out of the dynamic call sites of shared classes. */
public final class CallSiteHooks {
  private static final String SWITCH = "java/lang/runtime/SwitchBootstraps.";
  private static final MethodHandle BOOTSTRAP =
      Internals.method(
          "java/lang/invoke/BootstrapMethodInvoker",
          "invoke",
          Class.class,
          MethodHandle.class,
          String.class,
          Object.class,
          Object.class,
          Class.class);
  private static final MethodHandle GET = Internals.method("java/util/function/Supplier", "get");
  private static final MethodHandle APPLY =
      Internals.method(
          "java/util/function/ToIntBiFunction", "applyAsInt", Object.class, Object.class);

  private CallSiteHooks() {}

  public static boolean isLinkedByProgram(
      MethodHandle bootstrap,
      String name,
      MethodType type,
      @Nullable Object arguments,
      Class<?> caller) {
    return SharingHooks.isShared(caller)
        && SharingHooks.isShared(
            Outside.get(() -> Internals.LOOKUP.revealDirect(bootstrap).getDeclaringClass()));
  }

  /**
   * Each process runs a program's bootstrap method, which may bind an interned symbol or a cache.
   */
  @Hook(at = INSTEAD, of = "java/lang/invoke/CallSite.makeSite", when = "isLinkedByProgram")
  public static CallSite linkInEachProcess(
      MethodHandle bootstrap,
      String name,
      MethodType type,
      @Nullable Object arguments,
      Class<?> caller) {
    Integer id = Objects.requireNonNull(SharedClasses.of(caller)).callSites.getAndIncrement();
    Supplier<MethodHandle> target =
        () -> {
          Map<Integer, CallSite> own = GuestJvm.current().part(Loaders.class).callSites;
          CallSite site = own.get(id);
          if (site == null) {
            CallSite linked =
                (CallSite)
                    Internals.call(
                        BOOTSTRAP, CallSite.class, bootstrap, name, type, arguments, caller);
            site = Objects.requireNonNullElse(own.putIfAbsent(id, linked), linked);
          }
          return site.getTarget();
        };
    return Outside.get(
        () ->
            new ConstantCallSite(
                MethodHandles.foldArguments(
                    MethodHandles.exactInvoker(type),
                    GET.bindTo(target).asType(methodType(MethodHandle.class)))));
  }

  public static boolean switchesOnEnum(
      MethodHandles.Lookup caller, String name, MethodType type, Object[] labels) {
    return SharingHooks.isShared(caller.lookupClass())
        && (SharingHooks.isSharedEnum(type.parameterType(0))
            || Stream.of(labels).anyMatch(Enum.EnumDesc.class::isInstance));
  }

  /** Compares constants by their names. */
  @Hook(
      at = INSTEAD,
      of = {SWITCH + "enumSwitch", SWITCH + "typeSwitch"},
      when = "switchesOnEnum")
  public static CallSite patternSwitch(
      Object caller, String name, MethodType type, Object[] labels) {
    List<Object> cases = List.of(labels);
    ToIntBiFunction<Object, Integer> choice = (value, first) -> firstMatch(cases, value, first);
    return Outside.get(() -> new ConstantCallSite(APPLY.bindTo(choice).asType(type)));
  }

  private static int firstMatch(List<Object> cases, @Nullable Object value, int first) {
    if (value == null) {
      return -1;
    }
    int index = first;
    while (index < cases.size() && !matches(cases.get(index), value)) {
      index++;
    }
    return index;
  }

  private static boolean matches(Object label, Object value) {
    if (label instanceof Class<?> type) {
      return (type.isPrimitive() ? methodType(type).wrap().returnType() : type).isInstance(value);
    }
    if (!(value instanceof Enum<?> constant)) {
      return label.equals(value);
    }
    if (label instanceof Enum.EnumDesc<?> named) {
      return named.constantName().equals(constant.name())
          && named
              .constantType()
              .descriptorString()
              .equals(constant.getDeclaringClass().descriptorString());
    }
    return label.equals(constant.name());
  }
}

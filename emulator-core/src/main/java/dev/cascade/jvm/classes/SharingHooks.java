package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.StaticLayout;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Statics;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;

/** Lets reflection, enums and handles of shared classes see the calling process's static fields. */
public final class SharingHooks {
  private static final String CLASS = "java/lang/Class.";
  private static final String UNSAFE_CLASS = "sun/misc/Unsafe.";
  private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";

  private SharingHooks() {}

  @Hook(at = ENTRY)
  public static boolean isShared(Class<?> type) {
    return SharedClasses.of(type) != null;
  }

  @Hook(
      at = AFTER,
      of = {
        CLASS + "forName(Ljava/lang/String;)",
        CLASS + "forName(Ljava/lang/String;Ljava/lang/Class;)"
      })
  public static Class<?> initialized(Class<?> type) throws ClassNotFoundException {
    Class<?> own = GeneratedClasses.visible(type);
    StaticLayout layout = SharedClasses.layoutOf(own);
    if (layout != null) {
      Statics.initialize(layout.id());
    }
    return own;
  }

  @Hook(at = AFTER, of = CLASS + "forName(Ljava/lang/String;Z")
  public static Class<?> named(Class<?> type, String name, boolean initializes)
      throws ClassNotFoundException {
    return initializes ? initialized(type) : GeneratedClasses.visible(type);
  }

  @Hook(at = AFTER, of = LOOKUP + "ensureInitialized")
  public static Class<?> ensured(Class<?> type) throws ClassNotFoundException {
    return initialized(type);
  }

  /** These run no constructor of the class. */
  @Hook(
      at = AFTER,
      of = {UNSAFE_CLASS + "allocateInstance", "java/io/ObjectStreamClass.newInstance"})
  public static Object allocated(Object instance) throws ClassNotFoundException {
    var unused = initialized(instance.getClass());
    return instance;
  }

  /** The access check has passed by then. */
  @Hook(
      at = AFTER,
      of = {
        "java/lang/reflect/Field.getFieldAccessor()",
        "java/lang/reflect/Field.getOverrideFieldAccessor()"
      })
  public static Object accessorOf(Object real, Field field) {
    MovedField moved = MovedField.of(field);
    return moved == null ? real : moved.accessor();
  }

  @Hook(
      at = AFTER,
      of = {LOOKUP + "findStaticGetter", LOOKUP + "findStaticSetter"})
  public static MethodHandle found(MethodHandle real, Object lookup, Class<?> type) {
    return isShared(type)
        ? reflected(real, lookup, MethodHandles.reflectAs(Field.class, real))
        : real;
  }

  /** Reflection makes its own accessors with the JDK's lookup. */
  @Hook(
      at = AFTER,
      of = {LOOKUP + "unreflectGetter", LOOKUP + "unreflectSetter"})
  public static MethodHandle reflected(MethodHandle real, Object lookup, Field field) {
    MovedField moved =
        isShared(field.getDeclaringClass()) && !lookup.equals(Internals.LOOKUP)
            ? MovedField.of(field)
            : null;
    return moved == null ? real : moved.handle(real.type());
  }

  public static boolean isSharedEnum(Class<?> type) {
    return isShared(type) && type.isEnum();
  }

  @Hook(at = INSTEAD, of = CLASS + "getEnumConstantsShared", when = "isSharedEnum")
  public static Object[] constants(Class<?> type) throws ReflectiveOperationException {
    Map<String, Object[]> known = GuestJvm.current().part(Loaders.class).constants;
    Object[] all = known.get(type.getName());
    if (all == null) {
      Method values = type.getMethod("values");
      values.setAccessible(true);
      all = (Object[]) values.invoke(null);
      known.put(type.getName(), all);
    }
    return all;
  }

  @Hook(at = INSTEAD, of = CLASS + "enumConstantDirectory", when = "isSharedEnum")
  public static Map<String, Object> constantsByName(Class<?> type)
      throws ReflectiveOperationException {
    Map<String, Object> byName = new LinkedHashMap<>();
    for (Object constant : constants(type)) {
      byName.put(((Enum<?>) constant).name(), constant);
    }
    return byName;
  }

  /** The JDK caches annotations with the constants of the first process. */
  @Hook(at = AFTER, of = "sun/reflect/annotation/AnnotationInvocationHandler.invoke")
  @SuppressWarnings("EnumOrdinal")
  public static Object ownConstant(Object value) throws ReflectiveOperationException {
    if (value instanceof Enum<?> constant && isShared(value.getClass())) {
      return constants(constant.getDeclaringClass())[constant.ordinal()];
    } else if (value instanceof Enum<?>[] copy) {
      for (int i = 0; i < copy.length; i++) {
        copy[i] = (Enum<?>) ownConstant(copy[i]);
      }
    }
    return value;
  }
}

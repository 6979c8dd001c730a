package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.StaticLayout;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.Statics;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Lets reflection, enums and handles of shared classes see the calling process's static fields. */
@SuppressWarnings("DoNotCallSuggester") // rewritten code calls the hooks that always throw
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
    StaticLayout layout = SharedClasses.layoutOf(GeneratedClasses.visible(type));
    if (layout != null) {
      Statics.initialize(layout.id());
    }
    return type;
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
        "java/lang/reflect/Field.getFieldAccessor(L",
        "java/lang/reflect/Field.getFieldAccessor()",
        "java/lang/reflect/Field.getOverrideFieldAccessor()"
      })
  public static Object accessorOf(Object real, Field field) {
    MovedField moved = MovedField.of(field);
    return moved == null ? real : moved.accessor();
  }

  public static boolean isMoved(Object unsafe, Field field) {
    return isShared(field.getDeclaringClass()) && MovedField.of(field) != null;
  }

  /** Scala 3 takes the class itself as the base, and would write into that. */
  @Hook(at = INSTEAD, of = UNSAFE_CLASS + "staticFieldOffset", when = "isMoved")
  public static long offset(Object unsafe, Field field) {
    throw SharedClasses.refuse(
        "takes the address of a static field (%s)".formatted(field.getName()));
  }

  @Hook(
      at = BEFORE,
      of = {LOOKUP + "findStaticSetter", LOOKUP + "findStaticVarHandle"})
  public static void findHandle(Object lookup, Class<?> type, String field) {
    SharedClasses shared = SharedClasses.of(type);
    if (shared != null
        && Outside.get(() -> shared.slot(Type.getInternalName(type), field) != null)) {
      throw SharedClasses.refuse("makes a handle of a static field (%s)".formatted(field));
    }
  }

  @Hook(
      at = BEFORE,
      of = {LOOKUP + "unreflectGetter", LOOKUP + "unreflectSetter", LOOKUP + "unreflectVarHandle"})
  public static void reflectHandle(Object lookup, Field field) {
    if (!lookup.equals(Internals.LOOKUP)) { // with which reflection makes its accessors
      findHandle(lookup, field.getDeclaringClass(), field.getName());
    }
  }

  /** Loggers find their generated instances in this way. */
  @Hook(at = AFTER, of = LOOKUP + "findStaticGetter")
  public static MethodHandle getterOf(MethodHandle real, Object lookup, Class<?> type) {
    MovedField moved =
        isShared(type) ? MovedField.of(MethodHandles.reflectAs(Field.class, real)) : null;
    return moved == null ? real : moved.getter().asType(real.type());
  }

  /** The call site would keep the constants of the first process. */
  @Hook(
      at = BEFORE,
      of = {
        "java/lang/runtime/SwitchBootstraps.enumSwitch",
        "java/lang/runtime/SwitchBootstraps.typeSwitch"
      })
  public static void patternSwitch(
      MethodHandles.Lookup caller, String name, MethodType type, Object[] labels) {
    if (isShared(caller.lookupClass())
        && (isSharedEnum(type.parameterType(0))
            || Stream.of(labels).anyMatch(Enum.EnumDesc.class::isInstance))) {
      throw SharedClasses.refuse("has a switch with patterns on an enum");
    }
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

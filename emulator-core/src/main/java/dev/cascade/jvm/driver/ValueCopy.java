package dev.cascade.jvm.driver;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.history.SequentialOperation;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.IdentityHashes;
import dev.cascade.jvm.process.Outside;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies a program's value into the test's classes. It works on the emulated thread but outside the
 * emulation, where it must neither call nor hash the program's objects. So it keeps no aliases, and
 * refuses a cycle.
 */
public final class ValueCopy {
  /** Levels of nesting; fewer than the engine's own copies allow. */
  private static final int DEPTH_MAX = 400;

  /** Objects in one value: some 50 MB. */
  private static final int PARTS_MAX = 1_000_000;

  /** Immutable types of the JDK that hold nothing of a program, beside those of java.time. */
  private static final List<Class<?>> KEPT =
      List.of(
          String.class,
          Integer.class,
          Long.class,
          Boolean.class,
          Double.class,
          Float.class,
          Short.class,
          Byte.class,
          Character.class,
          Enum.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class,
          URI.class,
          InetAddress.class,
          InetSocketAddress.class,
          Locale.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  /** Types whose instances are called, and not compared. */
  private static final List<Class<?>> FUNCTIONS =
      List.of(SequentialOperation.class, Function.class, Comparator.class);

  private static final ClassValue<List<Slot>> SLOTS =
      new ClassValue<>() {
        @Override
        protected List<Slot> computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
              .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .map(Slot::of)
              .toList();
        }
      };

  private final ClassLoader test;

  /** Whether it copies the other way, and so stays inside the emulation. */
  private final boolean isInward;

  private int depth;
  private int parts;
  private int constants;

  private record Slot(String name, Class<?> type, MethodHandle getter, MethodHandle setter) {
    boolean mayHoldHashCodes() {
      return (type == int.class || type == int[].class)
          && name.toLowerCase(Locale.ROOT).contains("hash");
    }

    static Slot of(Field field) {
      try {
        return new Slot(
            field.getName(),
            field.getType(),
            Internals.LOOKUP.unreflectGetter(field),
            Internals.LOOKUP.findSetter(
                field.getDeclaringClass(), field.getName(), field.getType()));
      } catch (ReflectiveOperationException impossible) {
        throw new LinkageError(field.toString(), impossible);
      }
    }
  }

  private static final class NoCopyException extends Exception {
    NoCopyException(Class<?> type, String reason) {
      super(
          "A value (%s) cannot be passed to the test: %s"
              .formatted(type.isHidden() ? "a lambda" : type.getTypeName(), reason));
    }
  }

  private ValueCopy(ClassLoader test, boolean isInward) {
    this.test = test;
    this.isInward = isInward;
  }

  private <T extends @Nullable Object> T callOriginal(Supplier<T> code) {
    return isInward ? code.get() : Outside.callProgram(code);
  }

  /** Returns the copy, or fails the run. */
  public static <T> T of(T value, ClassLoader test) {
    return crossed(value, test, false);
  }

  /** Copies a value of the test into the classes of the calling program. */
  public static <T> T intoProgram(T value) {
    return crossed(value, GuestJvm.current().part(Loaders.class).system(), true);
  }

  @SuppressWarnings("unchecked") // callers see only types that the program and the test share
  private static <T> T crossed(T value, ClassLoader target, boolean isInward) {
    GuestThread.current().leaveIfDead();
    String refusal;
    Outside.beginOutside(!isInward);
    try {
      return (T) Objects.requireNonNull(new ValueCopy(target, isInward).part(value));
    } catch (NoCopyException refused) {
      refusal = String.valueOf(refused.getMessage());
    } catch (ReflectiveOperationException
        | RuntimeException
        | LinkageError failed) { // a driver might swallow it
      refusal =
          String.valueOf(
              new NoCopyException(
                      value.getClass(),
                      "copying threw %s. Maybe a record of plain values?"
                          .formatted(isInward ? failed : ProgramException.copyOf(failed)))
                  .getMessage());
    } finally {
      Outside.endOutside();
    }
    throw GuestJvm.current().refuse(refusal);
  }

  private @Nullable Object part(@Nullable Object value)
      throws NoCopyException, ReflectiveOperationException {
    if (value == null || isKept(value)) {
      return value;
    } else if (++depth > DEPTH_MAX || ++parts > PARTS_MAX) {
      throw new NoCopyException(
          value.getClass(),
          "it has a cycle, over %d levels or over %d parts. Maybe a smaller value?"
              .formatted(DEPTH_MAX, PARTS_MAX));
    }
    Object copy = copy(value);
    depth--;
    return copy;
  }

  private static boolean isKept(Object value) {
    Class<?> type = value.getClass();
    return JdkClasses.contains(type.getModule())
        && !type.isArray()
        && (isAnyOf(KEPT, value) || type.getPackageName().equals("java.time"));
  }

  private static boolean isAnyOf(List<Class<?>> types, Object value) {
    return types.stream().anyMatch(type -> type.isInstance(value));
  }

  private Object copy(Object value) throws NoCopyException, ReflectiveOperationException {
    if (value instanceof Enum<?> constant) {
      constants++;
      return constant(inTest(constant.getDeclaringClass()).getField(constant.name()));
    } else if (value instanceof Record) {
      return object(value);
    } else if (value.getClass().isArray()) {
      return array(value);
    } else if (!JdkClasses.contains(value.getClass().getModule())
        && callOriginal(() -> isMoreThanItsElements(value))) {
      throw new NoCopyException(
          value.getClass(),
          "it is a collection that compares more than its elements. Maybe a record that holds a collection?");
    } else if (value instanceof Collection<?> elements) {
      return collection(elements);
    } else if (value instanceof Map<?, ?> map) {
      return map(map);
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return new AbstractMap.SimpleImmutableEntry<>(
          part(callOriginal(entry::getKey)), part(callOriginal(entry::getValue)));
    } else if (value instanceof Optional<?> optional) {
      return Optional.ofNullable(part(optional.orElse(null)));
    }
    return object(value);
  }

  private static boolean isMoreThanItsElements(Object value) {
    return (value instanceof List<?> list && !value.equals(new ArrayList<>(list)))
        || (value instanceof Set<?> set && !value.equals(new LinkedHashSet<>(set)))
        || (value instanceof Map<?, ?> map && !value.equals(new LinkedHashMap<>(map)));
  }

  private Class<?> inTest(Class<?> type) throws NoCopyException {
    if (type.isHidden()) {
      throw new NoCopyException(
          type,
          "its code belongs to the program. Maybe an enum or a record that implements its interface?");
    }
    try {
      return Class.forName(type.getName(), true, test);
    } catch (ClassNotFoundException missing) {
      throw new NoCopyException(
          type,
          "the test lacks its class. Maybe use types of the JDK, or add its jar to the test's class path or to --models?");
    }
  }

  private static Object constant(Field field) throws IllegalAccessException {
    field.setAccessible(true);
    return field.get(null);
  }

  /** Gives a new object an identity hash that every run repeats. */
  private Object stamped(Object copy) {
    IdentityHashes.stampWith(copy, parts);
    return copy;
  }

  private Object array(Object value) throws NoCopyException, ReflectiveOperationException {
    int length = Array.getLength(value);
    Object copy = stamped(Array.newInstance(inTest(value.getClass()).getComponentType(), length));
    if (value instanceof Object[] elements) {
      for (int i = 0; i < length; i++) {
        Array.set(copy, i, part(elements[i]));
      }
    } else {
      System.arraycopy(value, 0, copy, 0, length);
    }
    return copy;
  }

  /** A hash table becomes a linked one, in the order that the program sees. */
  @SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete"}) // it gets what the original held
  private Object collection(Collection<?> value)
      throws NoCopyException, ReflectiveOperationException {
    Collection copy;
    if (value instanceof EnumSet) {
      copy = EnumSet.noneOf((Class) enumIn(value, EnumSet.class, "elementType"));
    } else if (value instanceof SortedSet<?> sorted) {
      copy = new TreeSet((Comparator) part(callOriginal(sorted::comparator)));
    } else if (value instanceof Set) {
      copy = new LinkedHashSet();
    } else {
      copy = value instanceof Queue ? new LinkedList() : new ArrayList();
    }
    Object[] elements = callOriginal(value::toArray);
    for (Object element : elements) {
      copy.add(part(element));
    }
    requireSize(value, elements.length, copy.size());
    return copy;
  }

  @SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete"}) // as the original is
  private Object map(Map<?, ?> value) throws NoCopyException, ReflectiveOperationException {
    Map copy;
    if (value instanceof EnumMap) {
      copy = new EnumMap(enumIn(value, EnumMap.class, "keyType"));
    } else if (value instanceof SortedMap<?, ?> sorted) {
      copy = new TreeMap((Comparator) part(callOriginal(sorted::comparator)));
    } else {
      copy = new LinkedHashMap();
    }
    List<@Nullable Object> pairs = new ArrayList<>();
    BiConsumer<Object, Object> add = (key, content) -> Collections.addAll(pairs, key, content);
    int size =
        callOriginal(
            () -> {
              value.forEach(add);
              return pairs.size() / 2;
            });
    for (int i = 0; i < size; i++) {
      copy.put(part(pairs.get(2 * i)), part(pairs.get(2 * i + 1)));
    }
    requireSize(value, size, copy.size());
    return copy;
  }

  private Class<?> enumIn(Object value, Class<?> owner, String field) throws NoCopyException {
    return inTest(
        (Class<?>)
            Objects.requireNonNull(
                UNSAFE.getReference(value, UNSAFE.objectFieldOffset(owner, field))));
  }

  private static void requireSize(Object value, int wanted, int copied) throws NoCopyException {
    if (wanted != copied) {
      throw new NoCopyException(value.getClass(), "some of its keys are equal. Maybe a List?");
    }
  }

  /** Runs no constructor of the user, which might change a part or its order. */
  private Object object(Object value) throws NoCopyException, ReflectiveOperationException {
    Class<?> type = inTest(value.getClass());
    Optional<Field> singleton = singletonOf(type);
    if (singleton.isPresent()) {
      constants++;
      return constant(singleton.get());
    }
    requireValue(value, type);
    List<Slot> from = SLOTS.get(value.getClass());
    List<Slot> to = SLOTS.get(type);
    if (!from.stream().map(Slot::name).toList().equals(to.stream().map(Slot::name).toList())) {
      throw new NoCopyException(
          type, "the test has another version of its class. Maybe a record of your own?");
    }
    Object copy = stamped(UNSAFE.allocateInstance(type));
    @Nullable Object[] contents = new Object[to.size()];
    int constantsBefore = constants;
    for (int i = 0; i < contents.length; i++) {
      Slot slot = to.get(i);
      Object content = part(Internals.call(from.get(i).getter(), value));
      if (content != null && !slot.type().isPrimitive() && !slot.type().isInstance(content)) {
        throw new NoCopyException(
            type,
            "its field %s is a %s. Maybe declare a List, Set or Map?"
                .formatted(slot.name(), slot.type().getSimpleName()));
      }
      Internals.call(slot.setter(), copy, content);
      contents[i] = content;
    }
    boolean isOurs =
        type.isRecord() && type == value.getClass(); // a bundled operation hashes its values
    if (!isOurs && constants > constantsBefore && to.stream().anyMatch(Slot::mayHoldHashCodes)) {
      throw new NoCopyException(
          type,
          "it seems to store the hash code of an enum, which has another in the test. Maybe use the enum's name, or a collection of the JDK?");
    }
    return isOurs
        ? Internals.call(
            Internals.LOOKUP.unreflectConstructor(
                type.getDeclaredConstructor(to.stream().map(Slot::type).toArray(Class<?>[]::new))),
            contents)
        : copy;
  }

  private static void requireValue(Object value, Class<?> type)
      throws NoCopyException, NoSuchMethodException {
    if (isAnyOf(FUNCTIONS, value) || value instanceof BitSet) {
      return;
    } else if (JdkClasses.contains(type.getModule())) {
      throw new NoCopyException(type, "it is no plain value. Maybe a String, a number or a List?");
    } else if (type.getMethod("equals", Object.class).getDeclaringClass() == Object.class) {
      throw new NoCopyException(
          type,
          "it lacks equals, so each copy would count as another value. Maybe a record or an enum?");
    }
  }

  /** Finds the only constant of a class without state, as Scala and Kotlin have for an object. */
  private static Optional<Field> singletonOf(Class<?> type) {
    List<Field> constants =
        JdkClasses.contains(type.getModule()) || !SLOTS.get(type).isEmpty()
            ? List.of()
            : Stream.of(type.getDeclaredFields())
                .filter(field -> field.getType() == type && Modifier.isFinal(field.getModifiers()))
                .toList();
    return constants.size() == 1 ? Optional.of(constants.get(0)) : Optional.empty();
  }
}

package dev.cascade.models.jvm;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;

/** Static fields, initializers and reflection. */
@SuppressWarnings("serial")
final class ClassProbes {
  private static final List<String> ORDER = new ArrayList<>();
  private static int count;
  private static boolean flag;
  private static float ratio = 0.5f;
  private static short small = -3;

  private ClassProbes() {}

  @Gives("1")
  public static Object ownStaticField() {
    return ++count;
  }

  @Gives("[true, 0.5, -3]")
  public static Object reflectsOnStaticFields() throws Exception {
    ClassProbes.class.getDeclaredField("flag").set(null, true);
    return List.of(
        flag,
        ClassProbes.class.getDeclaredField("ratio").getDouble(null),
        ClassProbes.class.getDeclaredField("small").get(null));
  }

  interface Plain {
    boolean IS_LISTED = ORDER.add("plain");
  }

  interface WithDefault {
    boolean IS_LISTED = ORDER.add("default");

    default void run() {}
  }

  static class Parent {
    static {
      ORDER.add("parent");
    }
  }

  static class Child extends Parent implements Plain, WithDefault {
    static {
      ORDER.add("child");
    }
  }

  @Gives("[parent, default, child]")
  public static Object initializesInOrder() throws Exception {
    Class.forName(Child.class.getName());
    return ORDER;
  }

  static class Broken {
    static final int VALUE = Integer.parseInt("none");
  }

  @Gives("[ExceptionInInitializerError, NoClassDefFoundError]")
  public static Object failedInitializer() {
    List<Object> seen = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      try {
        seen.add(Broken.VALUE);
      } catch (LinkageError failed) {
        seen.add(failed.getClass().getSimpleName());
      }
    }
    return seen;
  }

  enum Color {
    RED,
    BLUE
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Painted {
    Color value() default Color.BLUE;
  }

  @Painted
  static class Wall implements Serializable {
    static final Object LOCK = new Object();

    synchronized void paint() {}
  }

  @Gives("[true, true, true, true]")
  public static Object enumConstants() throws Exception {
    return List.of(
        Color.valueOf("RED") == Color.RED,
        EnumSet.allOf(Color.class).iterator().next() == Color.RED,
        Wall.class.getAnnotation(Painted.class).value() == Color.BLUE,
        Painted.class.getMethod("value").getDefaultValue() == Color.BLUE);
  }

  @Gives("4212406500537954573")
  public static Object defaultSerialVersion() {
    return ObjectStreamClass.lookup(Wall.class).getSerialVersionUID();
  }

  @Gives("[synchronized, null]")
  public static Object keepsModifiers() throws Exception {
    Method paint = Wall.class.getDeclaredMethod("paint");
    return Arrays.asList(Modifier.toString(paint.getModifiers()), paint.getDefaultValue());
  }

  interface Hashing extends Serializable {
    int of(Object value);
  }

  @Gives("97")
  @SuppressWarnings("BanSerializableRead")
  public static Object serializesMethodReference() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject((Hashing) Object::hashCode);
    }
    return ((Hashing)
            new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject())
        .of("a");
  }

  private static int setting;

  record Configured(int value) {
    static {
      setting = 7;
    }
  }

  @Gives("7")
  public static Object initializesBeforeArguments() {
    return new Configured(setting > 0 ? setting : -1).value();
  }

  private static boolean isRegistered;

  static class Plugin {
    static {
      isRegistered = true;
    }
  }

  @Gives("true")
  public static Object initializesByReflectedForName() throws Exception {
    Class.class.getMethod("forName", String.class).invoke(null, Plugin.class.getName());
    return isRegistered;
  }

  private static boolean isPrepared;

  static class Bare {
    static {
      isPrepared = true;
    }
  }

  @Gives("true")
  public static Object initializesWithoutConstructor() throws Exception {
    Class<?> unsafe = Class.forName("sun.misc.Unsafe");
    Field instance = unsafe.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    unsafe.getMethod("allocateInstance", Class.class).invoke(instance.get(null), Bare.class);
    return isPrepared;
  }
}

package dev.cascade.jvm.classes;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkStatics;
import dev.cascade.jvm.hook.StaticLayout;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.Statics;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** Answers reflection for a static field that has moved into the process. */
record MovedField(Field field, int slot) implements InvocationHandler {
  private static final Class<?> ACCESSOR = Internals.type("jdk/internal/reflect/FieldAccessor");

  /** Returns null for a field that stays in its class. */
  static @Nullable MovedField of(Field field) {
    if (!Modifier.isStatic(field.getModifiers())) {
      return null;
    }
    StaticLayout layout = SharedClasses.layoutOf(field.getDeclaringClass());
    Integer slot =
        layout == null
            ? JdkStatics.slot(Type.getInternalName(field.getDeclaringClass()), field.getName())
            : layout.slot(field.getName());
    return slot == null ? null : new MovedField(field, slot);
  }

  /** Returns a getter or a setter. */
  MethodHandle handle(MethodType type) {
    boolean isGetter = type.parameterCount() == 0;
    MethodType own = isGetter ? type.generic() : type.generic().changeReturnType(void.class);
    return Outside.get(
        () -> MethodHandles.lookup().bind(this, isGetter ? "read" : "write", own).asType(type));
  }

  Object accessor() {
    return Outside.get(() -> Proxy.newProxyInstance(null, new Class<?>[] {ACCESSOR}, this));
  }

  /** An array of one element checks and widens values as a field does. */
  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
      throws IllegalAccessException {
    if (arguments.length == 1) {
      return converted(read(), method.getReturnType());
    } else if (Modifier.isFinal(field.getModifiers())) {
      throw new IllegalAccessException("Can not set static final field " + field.getName());
    }
    write(converted(arguments[1], field.getType()));
    return null;
  }

  private static Object converted(@Nullable Object value, Class<?> type) {
    Object array = Array.newInstance(type, 1);
    Array.set(array, 0, value);
    return Array.get(array, 0);
  }

  private @Nullable Object read() {
    if (!field.getType().isPrimitive()) {
      return Statics.getReference(slot);
    }
    long bits = Statics.getBits(slot);
    return switch (Type.getType(field.getType()).getSort()) {
      case Type.BOOLEAN -> (Object) (bits != 0);
      case Type.BYTE -> (Object) (byte) bits;
      case Type.CHAR -> (Object) (char) bits;
      case Type.SHORT -> (Object) (short) bits;
      case Type.INT -> (Object) (int) bits;
      case Type.FLOAT -> (Object) Float.intBitsToFloat((int) bits);
      case Type.DOUBLE -> (Object) Double.longBitsToDouble(bits);
      default -> (Object) bits;
    };
  }

  private void write(Object value) {
    switch (Type.getType(field.getType()).getSort()) {
      case Type.OBJECT, Type.ARRAY -> Statics.putReference(value, slot);
      case Type.BOOLEAN -> Statics.putBits((Boolean) value ? 1 : 0, slot);
      case Type.CHAR -> Statics.putBits((Character) value, slot);
      case Type.FLOAT -> Statics.putBits(Float.floatToRawIntBits((Float) value), slot);
      case Type.DOUBLE -> Statics.putBits(Double.doubleToRawLongBits((Double) value), slot);
      default -> Statics.putBits(((Number) value).longValue(), slot);
    }
  }
}

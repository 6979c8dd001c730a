package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.StaticLayout;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.Statics;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Points Unsafe and VarHandles at the array element that holds a shared class's static field in the
 * process. A narrow value is in the first bytes of its long, as the machine is little-endian.
 */
public final class StaticAddressHooks {
  private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";
  private static final String ACCESSES = "sun/misc/Unsafe.*(Ljava/lang/Object;J";

  /** The upper half of an offset whose lower half is a slot. No real address is so high. */
  private static final long REFERENCE_TAG = 0x7fff_0000;

  private static final long PRIMITIVE_TAG = REFERENCE_TAG + 1;

  private static final long FIRST_REFERENCE = Internals.constant("ARRAY_OBJECT_BASE_OFFSET");
  private static final long REFERENCE_BYTES = Internals.constant("ARRAY_OBJECT_INDEX_SCALE");
  private static final long FIRST_LONG = Internals.constant("ARRAY_LONG_BASE_OFFSET");
  private static final MethodHandle AS_DIRECT =
      Internals.method("java/lang/invoke/VarHandle", "asDirect");

  private StaticAddressHooks() {}

  /**
   * The offset alone must name the field: a program may skip staticFieldBase, and pass the class.
   */
  @Hook(at = AFTER, of = "sun/misc/Unsafe.staticFieldOffset")
  public static long offsetOf(long real, Object unsafe, Field field) {
    MovedField moved =
        SharingHooks.isShared(field.getDeclaringClass()) ? MovedField.of(field) : null;
    return moved == null ? real : tagged(field.getType(), moved.slot());
  }

  private static long tagged(Class<?> type, int slot) {
    return ((type.isPrimitive() ? PRIMITIVE_TAG : REFERENCE_TAG) << Integer.SIZE)
        | Integer.toUnsignedLong(slot);
  }

  /** Runs before {@link #element} removes the tag, as hooks are sorted by their signatures. */
  @Hook(at = BEFORE, of = ACCESSES, onEveryThread = true)
  public static @Nullable Object array(Object unsafe, @Nullable Object base, long offset) {
    return offset >> Integer.SIZE < REFERENCE_TAG ? base : arrayOf(offset);
  }

  @Hook(at = BEFORE, of = ACCESSES, onEveryThread = true)
  public static long element(Object unsafe, @Nullable Object base, long offset) {
    return offset >> Integer.SIZE < REFERENCE_TAG ? offset : elementOf(offset);
  }

  private static Object arrayOf(long tagged) {
    int id = (int) tagged >>> StaticLayout.FIELD_BITS;
    GuestJvm jvm = GuestJvm.current();
    Statics.Fields fields = jvm.statics().ifBegun(id);
    if (fields == null) {
      throw SharedClasses.refuse(
          "uses the address of a static field before its class (%s) is initialized"
              .formatted(jvm.part(Loaders.class).layout(id).name().replace('/', '.')));
    }
    return tagged >> Integer.SIZE == REFERENCE_TAG ? fields.references : fields.primitives;
  }

  private static long elementOf(long tagged) {
    long index = StaticLayout.indexOf((int) tagged);
    return tagged >> Integer.SIZE == REFERENCE_TAG
        ? FIRST_REFERENCE + index * REFERENCE_BYTES
        : FIRST_LONG + index * Long.BYTES;
  }

  /** Changes the new handle, which so keeps its checks and access modes. */
  @Hook(at = AFTER, of = LOOKUP + "findStaticVarHandle")
  public static VarHandle found(VarHandle real, Object lookup, Class<?> owner, String field) {
    SharedClasses shared = SharedClasses.of(owner);
    Integer slot =
        shared == null
            ? null
            : Outside.<@Nullable Integer>get(() -> shared.slot(Type.getInternalName(owner), field));
    if (slot == null) {
      return real;
    }
    Statics.initialize(slot >>> StaticLayout.FIELD_BITS); // the JDK would wait for a use
    VarHandle direct = (VarHandle) Outside.get(() -> Internals.call(AS_DIRECT, real));
    Class<?> type = direct.getClass();
    while (type.getSuperclass() != VarHandle.class) {
      type = type.getSuperclass();
    }
    long offset = tagged(real.varType(), slot);
    UNSAFE.putReference(direct, UNSAFE.objectFieldOffset(type, "base"), arrayOf(offset));
    UNSAFE.putLong(direct, UNSAFE.objectFieldOffset(type, "fieldOffset"), elementOf(offset));
    return direct;
  }

  @Hook(at = AFTER, of = LOOKUP + "unreflectVarHandle")
  public static VarHandle reflected(VarHandle real, Object lookup, Field field) {
    return found(real, lookup, field.getDeclaringClass(), field.getName());
  }

  /** The constant pool would keep the handle of the first process. */
  @Hook(at = BEFORE, of = "java/lang/invoke/ConstantBootstraps.staticFieldVarHandle")
  public static void constant(Object lookup, String field, Class<?> type, Class<?> owner) {
    if (SharingHooks.isShared(owner)) {
      throw SharedClasses.refuse("has a constant handle of a static field (%s)".formatted(field));
    }
  }
}

package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.I2B;
import static org.objectweb.asm.Opcodes.I2L;
import static org.objectweb.asm.Opcodes.I2S;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.L2I;

import java.lang.invoke.MethodHandle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** The static fields of a class of which each process has its own, and how it initializes them. */
public final class StaticLayout {
  /** The name that the initializer gets, as a plain method. */
  public static final String INITIALIZER = "$initialize";

  /** The low bits of a slot number the fields of its class, and the others the class. */
  public static final int FIELD_BITS = 14;

  private final int id;
  private final String name;
  private final List<StaticLayout> parents;
  private final Supplier<@Nullable MethodHandle> finder;
  private final Map<String, Integer> slots = new LinkedHashMap<>();
  private int references;
  private int primitives;
  private @Nullable MethodHandle initializer;
  private volatile boolean isFound;

  /**
   * Numbers the fields.
   *
   * @param parents are initialized before it
   * @param finder is asked once for the initializer, and returns null if there is none
   */
  public StaticLayout(
      int id,
      String name,
      List<FieldNode> fields,
      List<StaticLayout> parents,
      Supplier<@Nullable MethodHandle> finder) {
    this.id = Objects.checkIndex(id, 1 << (Integer.SIZE - FIELD_BITS));
    this.name = name;
    this.parents = parents;
    this.finder = finder;
    for (FieldNode field : fields) {
      int index = field.desc.length() > 1 ? references++ : primitives++;
      slots.put(field.name, (id << FIELD_BITS) | Objects.checkIndex(index, 1 << FIELD_BITS));
    }
  }

  /** Whether a field is static, and no constant of the compiler. */
  public static boolean isVariable(FieldNode field) {
    return Code.isStatic(field.access) && field.value == null;
  }

  /** Moves the constant first value of each variable into the initializer, as javac does. */
  public static void assignFirstValues(ClassNode type) {
    for (FieldNode field : type.fields) {
      if (field.value != null
          && Code.isStatic(field.access)
          && (field.access & Opcodes.ACC_FINAL) == 0) {
        initializerOf(type)
            .instructions
            .insert(
                Code.of(
                    new LdcInsnNode(field.value),
                    new FieldInsnNode(Opcodes.PUTSTATIC, type.name, field.name, field.desc)));
        field.value = null;
      }
    }
  }

  private static MethodNode initializerOf(ClassNode type) {
    for (MethodNode method : type.methods) {
      if (method.name.equals(Code.INITIALIZER)) {
        return method;
      }
    }
    MethodNode empty = new MethodNode(Opcodes.ACC_STATIC, Code.INITIALIZER, "()V", null, null);
    empty.visitInsn(Opcodes.RETURN);
    type.methods.add(empty);
    return empty;
  }

  public static int indexOf(int slot) {
    return slot & ((1 << FIELD_BITS) - 1);
  }

  public int id() {
    return id;
  }

  public String name() {
    return name;
  }

  public List<StaticLayout> parents() {
    return parents;
  }

  public int references() {
    return references;
  }

  public int primitives() {
    return primitives;
  }

  /** Returns null for a field that stays in its class. */
  public @Nullable Integer slot(String field) {
    return slots.get(field);
  }

  /** Returns null if there is none. Call it outside the emulation. */
  public @Nullable MethodHandle initializer() {
    if (!isFound) {
      initializer = finder.get();
      isFound = true;
    }
    return initializer;
  }

  /**
   * Returns the code that reads or writes a slot in place of a field.
   *
   * @param cast the class to which a reference is cast
   */
  static InsnList access(FieldInsnNode field, int slot, String cast) {
    char sort = field.desc.charAt(0);
    boolean isRead = field.getOpcode() == GETSTATIC;
    AbstractInsnNode number = new LdcInsnNode(slot);
    if (field.desc.length() > 1) {
      return isRead
          ? Code.of(number, Entry.GET_REFERENCE.call(), new TypeInsnNode(CHECKCAST, cast))
          : Code.of(number, Entry.PUT_REFERENCE.call());
    }
    InsnList code = isRead ? fromBits(sort) : toBits(sort);
    if (isRead) {
      code.insert(Code.of(number, Entry.GET_BITS.call()));
    } else {
      code.add(Code.of(number, Entry.PUT_BITS.call()));
    }
    return code;
  }

  static InsnList access(FieldInsnNode field, int slot) {
    return access(field, slot, Type.getType(field.desc).getInternalName());
  }

  private static InsnList fromBits(char sort) {
    return switch (sort) {
      case 'J' -> Code.of();
      case 'D' -> Code.of(call("Double", "longBitsToDouble", "(J)D"));
      case 'F' -> Code.of(new InsnNode(L2I), call("Float", "intBitsToFloat", "(I)F"));
      case 'B' -> Code.of(new InsnNode(L2I), new InsnNode(I2B));
      case 'S' -> Code.of(new InsnNode(L2I), new InsnNode(I2S));
      default -> Code.of(new InsnNode(L2I));
    };
  }

  private static InsnList toBits(char sort) {
    return switch (sort) {
      case 'J' -> Code.of();
      case 'D' -> Code.of(call("Double", "doubleToRawLongBits", "(D)J"));
      case 'F' -> Code.of(call("Float", "floatToRawIntBits", "(F)I"), new InsnNode(I2L));
      default -> Code.of(new InsnNode(I2L));
    };
  }

  private static MethodInsnNode call(String box, String method, String descriptor) {
    return new MethodInsnNode(INVOKESTATIC, "java/lang/" + box, method, descriptor, false);
  }
}

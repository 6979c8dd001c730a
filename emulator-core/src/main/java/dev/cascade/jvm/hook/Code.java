package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.I2L;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.L2I;
import static org.objectweb.asm.Opcodes.NOP;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V17;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Builds pieces of bytecode. */
final class Code {
  static final String INITIALIZER = "<clinit>";
  static final String OBJECT = "java/lang/Object";

  private Code() {}

  /** Begins a public class with an empty constructor. */
  static ClassWriter newClass(int access, String name, String parent, String... interfaces) {
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(V17, ACC_PUBLIC | ACC_SUPER | access, name, null, parent, interfaces);
    GeneratorAdapter code = newMethod(type, 0, "<init>", "()V");
    code.loadThis();
    forward(code, INVOKESPECIAL, parent, "<init>", "()V");
    return type;
  }

  static GeneratorAdapter newMethod(ClassWriter type, int access, String name, String descriptor) {
    return new GeneratorAdapter(
        type.visitMethod(ACC_PUBLIC | access, name, descriptor, null, null),
        access,
        name,
        descriptor);
  }

  /** Ends a method with a call that gets all its arguments. */
  static void forward(
      GeneratorAdapter code, int opcode, String owner, String name, String descriptor) {
    code.loadArgs();
    code.visitMethodInsn(opcode, owner, name, descriptor, false);
    code.returnValue();
    code.endMethod();
  }

  static InsnList of(AbstractInsnNode... nodes) {
    InsnList list = new InsnList();
    for (AbstractInsnNode node : nodes) {
      list.add(node);
    }
    return list;
  }

  static boolean isStatic(int access) {
    return (access & ACC_STATIC) != 0;
  }

  static boolean isReturn(AbstractInsnNode node) {
    return node.getOpcode() >= IRETURN && node.getOpcode() <= RETURN;
  }

  static boolean isReference(Type type) {
    return type.getSort() >= Type.ARRAY;
  }

  static AbstractInsnNode classOf(String name) {
    return new LdcInsnNode(Type.getObjectType(name));
  }

  static AbstractInsnNode pop(Type type) {
    return new InsnNode(type.getSize() == 0 ? NOP : type.getSize() == 1 ? POP : POP2);
  }

  /** The types of a method's receiver, if it has one, and of its arguments. */
  static List<Type> operands(String owner, boolean isStatic, String descriptor) {
    List<Type> all = new ArrayList<>(Arrays.asList(Type.getArgumentTypes(descriptor)));
    if (!isStatic) {
      all.add(0, Type.getObjectType(owner));
    }
    return all;
  }

  /** The local variable of an operand, counted from that of the first. */
  static int offsetOf(List<Type> operands, int index) {
    int offset = 0;
    for (int i = 0; i < index; i++) {
      offset += operands.get(i).getSize();
    }
    return offset;
  }

  /** Whether {@link #convert} can do it. */
  static boolean converts(Type from, Type to) {
    return from.equals(to)
        || to.getSort() == Type.VOID
        || (isReference(from) && isReference(to))
        || (from.getSort() == Type.INT && to.getSort() == Type.LONG)
        || (from.getSort() == Type.LONG && to.getSort() == Type.INT);
  }

  /** Converts the value on the stack. */
  static InsnList convert(Type from, Type to) {
    if (from.equals(to) || to.getInternalName().equals(OBJECT)) {
      return of();
    } else if (isReference(to)) {
      return of(new TypeInsnNode(CHECKCAST, to.getInternalName()));
    }
    return of(to.getSort() == Type.VOID ? pop(from) : new InsnNode(to.getSize() == 2 ? I2L : L2I));
  }
}

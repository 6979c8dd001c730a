package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A {@link Hook} as the rewriters need it.
 *
 * @param guard null if it applies on each emulated thread
 */
record Rule(Hook.At at, Callee hook, @Nullable Callee guard) {
  /**
   * A method that the {@link Bridge} forwards to.
   *
   * @param name its name there
   * @param otherwise the bridge's answer to a real thread
   */
  record Callee(String name, String descriptor, Method method, Otherwise otherwise) {
    List<Type> parameters() {
      return Arrays.asList(Type.getArgumentTypes(descriptor));
    }

    Type result() {
      return Type.getReturnType(descriptor);
    }

    MethodInsnNode call() {
      String owner =
          otherwise == Otherwise.UNBRIDGED
              ? Type.getInternalName(method.getDeclaringClass())
              : Bridge.NAME;
      return new MethodInsnNode(INVOKESTATIC, owner, name, descriptor, false);
    }

    boolean takes(List<Type> operands) {
      List<Type> own = parameters();
      for (int i = 0; i < own.size(); i++) {
        if (i == operands.size()
            || !Code.converts(operands.get(i), own.get(i))
            || operands.get(i).getSize() > own.get(i).getSize()) {
          return false;
        }
      }
      return true;
    }

    /**
     * Calls it with operands from local variables.
     *
     * @param given the number of its arguments that are on the stack already
     */
    InsnList call(List<Type> operands, int firstLocal, int given) {
      InsnList code = new InsnList();
      List<Type> own = parameters();
      for (int i = 0; i < own.size() - given; i++) {
        Type type = operands.get(i);
        code.add(new VarInsnNode(type.getOpcode(ILOAD), firstLocal + Code.offsetOf(operands, i)));
        code.add(Code.convert(type, own.get(given + i)));
      }
      code.add(call());
      return code;
    }
  }

  /** The result for a real thread. */
  enum Otherwise {
    /** A library calls its hook directly. */
    UNBRIDGED,
    FORWARDED,
    FALSE,
    FIRST_ARGUMENT,
    LAST_ARGUMENT
  }

  boolean fits(List<Type> operands, Type result) {
    List<Type> offered = new ArrayList<>(operands);
    if (at == Hook.At.AFTER && result.getSize() > 0) {
      offered.add(0, result);
    }
    return hook.takes(offered)
        && (guard == null || guard.takes(operands))
        && ((at != Hook.At.INSTEAD && at != Hook.At.AFTER) || Code.converts(hook.result(), result));
  }

  /** Leaves on the stack whether it applies. */
  InsnList test(List<Type> operands, int firstLocal) {
    return guard == null ? Code.of(Entry.IS_EMULATED.call()) : guard.call(operands, firstLocal, 0);
  }
}

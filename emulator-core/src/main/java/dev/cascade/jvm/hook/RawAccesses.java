package dev.cascade.jvm.hook;

import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Shows the addresses that a program gives to the JDK's own Unsafe, whose methods have no body. */
final class RawAccesses {
  private static final Pattern OF_ONE_VALUE =
      Pattern.compile("(get|put|compareAnd|weakCompareAnd).*");

  private RawAccesses() {}

  static void show(Body body, MethodInsnNode call) {
    if (!call.owner.equals("jdk/internal/misc/Unsafe")) {
      return;
    }
    List<Type> operands = List.of(Type.getArgumentTypes(call.desc));
    int width =
        call.desc.startsWith("(Ljava/lang/Object;J") ? 2 : call.desc.startsWith("(J") ? 1 : 0;
    boolean isOneValue = OF_ONE_VALUE.matcher(call.name).matches();
    int places =
        switch (call.name) {
          case "copyMemory", "copySwapMemory" -> 2;
          case "setMemory" -> 1;
          default -> isOneValue ? 1 : 0;
        };
    for (int first = 0; first < places * width; first += width) {
      InsnList code = body.copy(operands);
      code.add(width == 2 ? load(body, operands, first) : new InsnNode(Opcodes.ACONST_NULL));
      code.add(load(body, operands, first + width - 1));
      code.add(
          isOneValue
              ? new LdcInsnNode(bytesOf(call, width))
              : load(body, operands, places * width));
      code.add(Entry.ACCESS_MEMORY.call());
      body.before(call, code);
    }
  }

  private static AbstractInsnNode load(Body body, List<Type> operands, int index) {
    return new VarInsnNode(
        operands.get(index).getOpcode(Opcodes.ILOAD),
        body.scratch() + Code.offsetOf(operands, index));
  }

  private static long bytesOf(MethodInsnNode call, int valueIndex) {
    Type result = Type.getReturnType(call.desc);
    Type value = result.getSize() > 0 ? result : Type.getArgumentTypes(call.desc)[valueIndex];
    return switch (value.getSort()) {
      case Type.BOOLEAN, Type.BYTE -> Byte.BYTES;
      case Type.CHAR, Type.SHORT -> Short.BYTES;
      default -> (long) Integer.BYTES * value.getSize();
    };
  }
}

package dev.cascade.jvm.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Parts a method's bytecode into statements, to tell where a call's operands come from. */
final class Statements {
  private Statements() {}

  /**
   * Returns the code before a call in its statement. If that only passes a variable, as {@code
   * reply.join()} does, it returns the earlier statements with that variable.
   */
  static Stream<AbstractInsnNode> leadingTo(AbstractInsnNode call) {
    List<List<AbstractInsnNode>> all = before(call);
    List<AbstractInsnNode> own = all.get(0);
    if (own.stream().filter(one -> one.getOpcode() == Opcodes.ALOAD).count() == 1
        && own.get(0) instanceof VarInsnNode passed
        && own.stream()
            .noneMatch(
                one -> one instanceof MethodInsnNode || one.getOpcode() == Opcodes.GETFIELD)) {
      return all.stream().filter(one -> mentions(one, passed.var)).flatMap(List::stream);
    }
    return own.stream();
  }

  private static boolean mentions(List<AbstractInsnNode> statement, int variable) {
    return statement.stream()
        .anyMatch(one -> one instanceof VarInsnNode use && use.var == variable);
  }

  /** The nearest comes first. */
  private static List<List<AbstractInsnNode>> before(AbstractInsnNode call) {
    List<List<AbstractInsnNode>> all = new ArrayList<>(List.of(new ArrayList<>()));
    Stream.iterate(call.getPrevious(), Objects::nonNull, AbstractInsnNode::getPrevious)
        .filter(one -> one.getOpcode() >= 0)
        .forEach(
            one -> {
              if (endsStatement(one)) {
                all.add(new ArrayList<>());
              }
              all.get(all.size() - 1).add(0, one);
            });
    return all;
  }

  private static boolean endsStatement(AbstractInsnNode one) {
    if (one instanceof MethodInsnNode call) {
      return call.desc.endsWith(")V") && !call.name.equals("<init>");
    }
    int opcode = one.getOpcode();
    if (opcode == Opcodes.POP) { // javac checks the receiver of a method reference in this way
      return !(one.getPrevious() instanceof MethodInsnNode check
          && check.name.equals("requireNonNull"));
    }
    return (Opcodes.ISTORE <= opcode && opcode <= Opcodes.ASTORE)
        || opcode == Opcodes.PUTFIELD
        || opcode == Opcodes.PUTSTATIC
        || one instanceof JumpInsnNode;
  }
}

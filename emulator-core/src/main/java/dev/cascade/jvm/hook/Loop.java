package dev.cascade.jvm.hook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The instructions from the target of backward jumps to the last of these jumps. */
final class Loop {
  private static final int NO_VARIABLE = -1;

  final LabelNode head;
  private final InsnList code;
  private final List<Integer> backJumps = new ArrayList<>();
  private final int first;
  private int last;

  private Loop(InsnList code, LabelNode head) {
    this.code = code;
    this.head = head;
    this.first = code.indexOf(head);
  }

  static List<Loop> allIn(InsnList code) {
    Map<Integer, Loop> loops = new LinkedHashMap<>();
    for (int at = 0; at < code.size(); at++) {
      if (code.get(at) instanceof JumpInsnNode jump
          && jump.getOpcode() != Opcodes.JSR
          && code.indexOf(jump.label) < at) {
        Loop loop = loops.getOrDefault(code.indexOf(jump.label), new Loop(code, jump.label));
        loops.put(loop.first, loop);
        loop.backJumps.add(at);
        loop.last = at;
      }
    }
    return new ArrayList<>(loops.values());
  }

  boolean encloses(Loop other) {
    return first < other.first && other.first < last;
  }

  /**
   * Whether it may wait for another thread: it can see others' changes, and a round need not bring
   * it closer to its end. Call it before the code is changed.
   */
  boolean mayWait() {
    for (int end : backJumps) {
      if (!advancesBefore(end)) {
        return seesOthers();
      }
    }
    return false;
  }

  private boolean seesOthers() {
    for (int at = first; at < last; at++) {
      if (code.get(at) instanceof MethodInsnNode
          || code.get(at) instanceof FieldInsnNode
          || code.get(at).getOpcode() == Opcodes.MONITORENTER) {
        return true;
      }
    }
    return false;
  }

  /** Whether each way to a backward jump advances a variable that the loop's condition tests. */
  private boolean advancesBefore(int end) {
    int skippedUntil = first;
    for (int at = first; at < end; at++) {
      int variable = at < skippedUntil ? NO_VARIABLE : advancedAt(at);
      if (variable != NO_VARIABLE && isTested(variable)) {
        return true;
      }
      for (LabelNode target : targetsOf(code.get(at))) {
        if (code.indexOf(target) <= end) {
          skippedUntil = Math.max(skippedUntil, code.indexOf(target));
        }
      }
    }
    return false;
  }

  /** Returns the variable of {@code i += 2}, {@code node = node.next} or {@code all.next()}. */
  private int advancedAt(int at) {
    if (code.get(at) instanceof IincInsnNode increment) {
      return increment.var;
    }
    int variable = loadedAt(at);
    if (variable == NO_VARIABLE) {
      return NO_VARIABLE;
    }
    AbstractInsnNode next = code.get(at + 1);
    if (next instanceof MethodInsnNode call) {
      return call.name.equals("next") && call.owner.endsWith("Iterator") ? variable : NO_VARIABLE;
    }
    boolean follows = next.getOpcode() == Opcodes.GETFIELD && stores(at + 2, variable);
    int sum = at + 2 < last && code.get(at + 2).getOpcode() == Opcodes.I2L ? at + 3 : at + 2;
    boolean counts =
        isFixedStep(at + 1)
            && isAmong(sum, Opcodes.IADD, Opcodes.DSUB)
            && stores(sum + 1, variable);
    return follows || counts ? variable : NO_VARIABLE;
  }

  /** Whether it loads a constant, or a variable that the loop does not assign. */
  private boolean isFixedStep(int at) {
    int variable = loadedAt(at);
    if (variable == NO_VARIABLE) {
      return isAmong(at, Opcodes.ICONST_M1, Opcodes.LDC);
    }
    for (int other = first; other < last; other++) {
      if (stores(other, variable)) {
        return false;
      }
    }
    return true;
  }

  /** Whether the condition of a jump out of the loop reads a variable. */
  private boolean isTested(int variable) {
    boolean isRead = false;
    for (int at = first; at <= last; at++) {
      if (code.get(at) instanceof JumpInsnNode jump) {
        int target = code.indexOf(jump.label);
        if (isRead
            && jump.getOpcode() != Opcodes.GOTO
            && (at == last || target > last || target < first)) {
          return true;
        }
      }
      isRead = !endsExpression(at) && (isRead || loadedAt(at) == variable);
    }
    return false;
  }

  private boolean endsExpression(int at) {
    return code.get(at) instanceof JumpInsnNode
        || isAmong(at, Opcodes.ISTORE, Opcodes.POP2)
        || code.get(at).getOpcode() == Opcodes.PUTFIELD
        || code.get(at).getOpcode() == Opcodes.PUTSTATIC
        || (code.get(at) instanceof MethodInsnNode call && call.desc.endsWith(")V"));
  }

  private int loadedAt(int at) {
    return isAmong(at, Opcodes.ILOAD, Opcodes.ALOAD)
        ? ((VarInsnNode) code.get(at)).var
        : NO_VARIABLE;
  }

  private boolean stores(int at, int variable) {
    return isAmong(at, Opcodes.ISTORE, Opcodes.ASTORE)
        && ((VarInsnNode) code.get(at)).var == variable;
  }

  private boolean isAmong(int at, int firstOpcode, int lastOpcode) {
    int opcode = code.get(at).getOpcode();
    return firstOpcode <= opcode && opcode <= lastOpcode;
  }

  private static List<LabelNode> targetsOf(AbstractInsnNode node) {
    List<LabelNode> targets = new ArrayList<>();
    if (node instanceof JumpInsnNode jump) {
      targets.add(jump.label);
    } else if (node instanceof TableSwitchInsnNode table) {
      targets.addAll(table.labels);
      targets.add(table.dflt);
    } else if (node instanceof LookupSwitchInsnNode lookup) {
      targets.addAll(lookup.labels);
      targets.add(lookup.dflt);
    }
    return targets;
  }
}

package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.SIPUSH;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Counts the rounds of each loop that may wait, and reports them in batches. The counter is a local
 * variable: it costs almost nothing, and no cache that other code has filled can change it.
 */
public final class RoundCounters {
  /** The rounds between two reports; a power of two, chosen so that most loops make none. */
  public static final int BATCH = 1024;

  private final List<Loop> loops;
  private final List<Loop> counted = new ArrayList<>();
  private final int firstVariable;

  /** Reserves the variables, which must precede the method's {@link Body}. */
  RoundCounters(MethodNode method, boolean isWanted) {
    this.loops = isWanted ? Loop.allIn(method.instructions) : new ArrayList<>();
    this.firstVariable = method.maxLocals;
    for (Loop loop : loops) {
      if (loop.mayWait()) {
        counted.add(loop);
      }
    }
    if (!isEmpty()) {
      method.maxLocals += counted.size();
      for (AbstractInsnNode node : method.instructions.toArray()) {
        if (node instanceof FrameNode frame) {
          declareIn(frame.local);
        }
      }
    }
  }

  boolean isEmpty() {
    return counted.isEmpty();
  }

  private void declareIn(List<Object> types) {
    int used = 0;
    for (Object type : types) {
      used += Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type) ? 2 : 1;
    }
    for (int variable = used; variable < firstVariable + counted.size(); variable++) {
      types.add(variable < firstVariable ? Opcodes.TOP : Opcodes.INTEGER);
    }
  }

  void addTo(Body body) {
    for (int i = 0; i < counted.size(); i++) {
      int variable = firstVariable + i;
      body.code.insert(set(variable, 0));
      for (Loop outer : loops) {
        if (outer.encloses(counted.get(i))) {
          body.before(Body.instructionAt(outer.head), set(variable, 0));
        }
      }
      body.before(Body.instructionAt(counted.get(i).head), count(body, variable));
    }
  }

  /** The reported value is {@link #BATCH} only for the first batch since the loop was entered. */
  private static InsnList count(Body body, int variable) {
    InsnList report =
        Code.of(
            new LdcInsnNode(body.owner.name + "." + body.method.name + body.method.desc + variable),
            new VarInsnNode(ILOAD, variable),
            Entry.ENDS_BATCH.call());
    report.add(set(variable, 2 * BATCH));
    return body.when(
        Code.of(
            new IincInsnNode(variable, 1),
            new VarInsnNode(ILOAD, variable),
            new IntInsnNode(SIPUSH, BATCH),
            new InsnNode(Opcodes.IAND)),
        report);
  }

  private static InsnList set(int variable, int value) {
    return Code.of(new IntInsnNode(SIPUSH, value), new VarInsnNode(ISTORE, variable));
  }
}

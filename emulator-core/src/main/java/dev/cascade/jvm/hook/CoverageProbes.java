package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.BASTORE;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.IFNULL;
import static org.objectweb.asm.Opcodes.JSR;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Takes JaCoCo's probes out of a class while it is rewritten. Their stores and jumps would change
 * which loops count as busy waits, and so a run's history. It runs while classes load, and so uses
 * no lambda.
 */
public final class CoverageProbes {
  /** A probe loads its array, an index and true, and stores that. */
  private static final int INSTRUCTIONS = 4;

  /**
   * The code of a probe.
   *
   * @param next the node that follows it, of a kind that rewriting does not replace
   * @param branch the conditional jump that JaCoCo has inverted to skip the probe, if any
   */
  private record Probe(
      InsnList method, InsnList code, AbstractInsnNode next, @Nullable JumpInsnNode branch) {}

  private final List<Probe> probes = new ArrayList<>();

  /**
   * Removes them, if there are any.
   *
   * @param stored the class as no agent has changed it; null if that is unknown
   */
  CoverageProbes(ClassNode type, byte @Nullable [] stored) {
    ClassNode original = new ClassNode();
    for (MethodNode method : type.methods) {
      VarInsnNode array = storeOfArray(method.instructions);
      if (array != null) {
        if (stored != null && original.methods.isEmpty()) {
          new ClassReader(stored)
              .accept(original, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        }
        removeAll(method.instructions, array, invertedIn(method, original));
      }
    }
  }

  /** Whether JaCoCo adds a field, method or constant with this name. */
  public static boolean isMember(String name) {
    return name.equals("$jacocoData") || name.equals("$jacocoInit");
  }

  /** A method with probes begins by putting their array into a variable. */
  private static @Nullable VarInsnNode storeOfArray(InsnList code) {
    boolean isLoaded = false;
    for (AbstractInsnNode node = code.getFirst(); node != null; node = node.getNext()) {
      if (node instanceof VarInsnNode variable) {
        return isLoaded && variable.getOpcode() == ASTORE ? variable : null;
      }
      isLoaded |=
          (node instanceof MethodInsnNode call && isMember(call.name))
              || (node instanceof LdcInsnNode load
                  && load.cst instanceof ConstantDynamic constant
                  && isMember(constant.getName()));
    }
    return null;
  }

  /**
   * Such a jump looks like {@code if (…) break}. Without the original, each one may be inverted.
   */
  private static List<JumpInsnNode> invertedIn(MethodNode method, ClassNode original) {
    List<JumpInsnNode> now = branchesOf(method);
    for (MethodNode old : original.methods) {
      boolean isSame = old.name.equals(method.name) && old.desc.equals(method.desc);
      List<JumpInsnNode> before = isSame ? branchesOf(old) : List.of();
      if (isSame && before.size() == now.size()) {
        for (int i = now.size() - 1; i >= 0; i--) {
          if (now.get(i).getOpcode() == before.get(i).getOpcode()) {
            now.remove(i);
          }
        }
      }
    }
    return now;
  }

  private static List<JumpInsnNode> branchesOf(MethodNode method) {
    List<JumpInsnNode> all = new ArrayList<>();
    for (AbstractInsnNode node : method.instructions.toArray()) {
      if (node instanceof JumpInsnNode jump
          && jump.getOpcode() != GOTO
          && jump.getOpcode() != JSR) {
        all.add(jump);
      }
    }
    return all;
  }

  private void removeAll(InsnList method, VarInsnNode array, List<JumpInsnNode> inverted) {
    for (AbstractInsnNode node = array; node != null; node = node.getNext()) {
      if (isProbe(node.getNext(), array)) {
        removeAfter(method, node, inverted);
      }
    }
  }

  private static boolean isProbe(@Nullable AbstractInsnNode first, VarInsnNode array) {
    if (!(first instanceof VarInsnNode load
        && load.getOpcode() == ALOAD
        && load.var == array.var)) {
      return false;
    }
    AbstractInsnNode last = load;
    for (int i = 1; i < INSTRUCTIONS && last != null; i++) {
      last = last.getNext();
    }
    return last != null && last.getOpcode() == BASTORE;
  }

  private void removeAfter(InsnList method, AbstractInsnNode node, List<JumpInsnNode> inverted) {
    InsnList probe = new InsnList();
    for (int i = 0; i < INSTRUCTIONS; i++) {
      move(node.getNext(), method, probe);
    }
    JumpInsnNode skip = null;
    if (node instanceof JumpInsnNode branch
        && branch.getNext() instanceof JumpInsnNode jump
        && jump.getOpcode() == GOTO
        && branch.label.equals(jump.getNext())
        && inverted.contains(branch)) {
      move(jump, method, probe);
      invert(branch, jump);
      skip = branch;
    }
    AbstractInsnNode next = node.getNext();
    if (!(next instanceof LabelNode
        || next instanceof JumpInsnNode
        || next.getOpcode() == ATHROW
        || Code.isReturn(next))) {
      method.insert(node, new LabelNode());
    }
    probes.add(new Probe(method, probe, node.getNext(), skip));
  }

  private static void move(AbstractInsnNode node, InsnList source, InsnList target) {
    source.remove(node);
    target.add(node);
  }

  /** Negates a condition, and exchanges the targets. Opposite opcodes are neighbors. */
  private static void invert(JumpInsnNode branch, JumpInsnNode jump) {
    int first = branch.getOpcode() >= IFNULL ? IFNULL : IFEQ;
    branch.setOpcode(first + ((branch.getOpcode() - first) ^ 1));
    LabelNode target = branch.label;
    branch.label = jump.label;
    jump.label = target;
  }

  /** Puts them back. */
  void restore() {
    for (Probe probe : probes) {
      if (probe.branch != null) {
        invert(probe.branch, (JumpInsnNode) probe.code.getLast());
      }
      probe.method.insertBefore(probe.next, probe.code);
    }
  }
}

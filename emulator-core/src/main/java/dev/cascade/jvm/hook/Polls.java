package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.IINC;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.POP2;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * Adds the calls at which a program's thread notices its death, or lets time pass in a busy wait.
 */
final class Polls {
  /** The handlers that would catch the error with which a dead thread unwinds. */
  private static final List<String> CATCH_ALL = List.of("java/lang/Throwable", "java/lang/Error");

  /** The handlers that expect native code to be missing. */
  private static final List<String> LINKAGE =
      List.of(
          "java/lang/UnsatisfiedLinkError",
          "java/lang/NoClassDefFoundError",
          "java/lang/ExceptionInInitializerError",
          "java/lang/LinkageError");

  private Polls() {}

  static void addTo(Body body) {
    InsnList code = body.code;
    Map<AbstractInsnNode, Entry> polls = new LinkedHashMap<>();
    for (AbstractInsnNode node = code.getFirst(); node != null; node = node.getNext()) {
      if (node instanceof JumpInsnNode jump && code.indexOf(jump.label) < code.indexOf(jump)) {
        polls.put(jump, onlyReads(jump) ? Entry.SPIN : Entry.LOOP);
      } else if (node instanceof MethodInsnNode call && readsInstant(call.owner, call.name)) {
        polls.put(call, Entry.READS_INSTANT);
      } else if (node instanceof MethodInsnNode call && readsClock(call)) {
        polls.put(call, Entry.READS_CLOCK);
      } else if (node instanceof MethodInsnNode call && call.name.equals("onSpinWait")) {
        polls.put(call, Entry.SPIN);
      }
    }
    Set<AbstractInsnNode> handlers = new LinkedHashSet<>();
    Set<AbstractInsnNode> ofLinkage = new LinkedHashSet<>();
    Set<AbstractInsnNode> ofAnyError = new LinkedHashSet<>();
    for (TryCatchBlockNode block : new ArrayList<>(body.method.tryCatchBlocks)) {
      handlers.add(Body.instructionAt(block.handler)); // the JDK may wrap that error
      if (block.type != null && LINKAGE.contains(block.type)) {
        ofLinkage.add(Body.instructionAt(block.handler));
      } else if (block.type != null && CATCH_ALL.contains(block.type)) {
        ofAnyError.add(Body.instructionAt(block.handler));
      }
      if (block.type == null || CATCH_ALL.contains(block.type)) {

        int at = code.indexOf(block.handler); // one that covers itself would loop
        if (block.start.equals(block.handler)) {
          body.method.tryCatchBlocks.remove(block);
        } else if (code.indexOf(block.start) < at && at < code.indexOf(block.end)) {
          block.end = block.handler;
        }
      }
    }
    for (AbstractInsnNode first : handlers) {
      InsnNode isOfLinkage = new InsnNode(ofLinkage.contains(first) ? ICONST_1 : ICONST_0);
      InsnNode isOfAnyError = new InsnNode(ofAnyError.contains(first) ? ICONST_1 : ICONST_0);
      body.before(
          first, Code.of(new InsnNode(DUP), isOfLinkage, isOfAnyError, Entry.CAUGHT.call()));
    }
    for (Map.Entry<AbstractInsnNode, Entry> poll : polls.entrySet()) {
      body.before(poll.getKey(), Code.of(poll.getValue().call()));
    }
  }

  private static boolean readsClock(MethodInsnNode call) {
    return call.owner.equals("java/lang/System")
        ? call.name.equals("nanoTime") || call.name.equals("currentTimeMillis")
        : call.owner.startsWith("java/time/") && call.name.equals("millis");
  }

  /** Whether a method reads the wall clock with its full precision. */
  static boolean readsInstant(String owner, String method) {
    return owner.startsWith("java/time/") && (method.equals("now") || method.equals("instant"));
  }

  /** Whether a loop stores and discards nothing, so that it probably waits for another thread. */
  private static boolean onlyReads(JumpInsnNode jump) {
    boolean hasExit = jump.getOpcode() != GOTO;
    for (AbstractInsnNode node = jump.label; !node.equals(jump); node = node.getNext()) {
      int opcode = node.getOpcode();
      if ((opcode >= ISTORE
              && opcode <= POP2
              && node.getPrevious().getOpcode() != DUP) // unless it is tested too
          || opcode == IINC
          || opcode == PUTFIELD
          || opcode == PUTSTATIC
          || (node instanceof MethodInsnNode call && call.desc.endsWith(")V"))) {
        return false;
      }
      hasExit |= node instanceof JumpInsnNode;
    }
    return hasExit;
  }
}

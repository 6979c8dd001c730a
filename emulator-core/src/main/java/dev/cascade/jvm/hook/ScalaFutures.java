package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.POP;

import java.util.List;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Reports the errors that enter and leave the futures of Scala 2.12, 2.13 and 3. */
public final class ScalaFutures {
  public static final String FAILURE = "scala/util/Failure";

  /** The other methods of Failure that show its error call the first of these. */
  private static final List<String> GETTERS = List.of("exception", "isFailure", "isSuccess");

  private ScalaFutures() {}

  static boolean contains(String name) {
    return name.startsWith("scala/concurrent/impl/")
        || name.startsWith("scala/concurrent/Future")
        || name.equals(FAILURE);
  }

  static void addCalls(ClassNode type) {
    if (!contains(type.name)) {
      return;
    }
    for (MethodNode method : type.methods) {
      if (method.instructions.size() == 0) {
        continue;
      }
      for (AbstractInsnNode node : method.instructions.toArray()) {
        if (node instanceof MethodInsnNode call) {
          reportCallback(method, call);
          reportOtherUse(type, method, call);
        }
      }
      if (type.name.equals(FAILURE) && GETTERS.contains(method.name)) {
        report(method, 0, Entry.SCALA_FAILURE_READ);
      } else if (type.name.equals("scala/concurrent/impl/Promise$")
          && (method.name.endsWith("$resolve") || method.name.endsWith("$resolveTry"))) {
        report(method, 1, Entry.SCALA_FUTURE_COMPLETED);
      } else if (isDefaultOfRecovery(method)) {
        report(method, VertxFutures.slotOfError(method), Entry.SCALA_RECOVERY_DECLINED);
      }
    }
  }

  private static void report(MethodNode method, int slot, Entry hook) {
    method.instructions.insert(Code.of(new VarInsnNode(ALOAD, slot), hook.call()));
  }

  /** Copies the function and its first argument. */
  private static void reportCallback(MethodNode method, MethodInsnNode call) {
    if (List.of("scala/Function1", "scala/PartialFunction").contains(call.owner)
        && call.name.equals("apply")) {
      method.instructions.insertBefore(
          call, Code.of(new InsnNode(DUP2), Entry.SCALA_CALLBACK.call()));
    } else if (call.owner.equals("scala/PartialFunction") && call.name.equals("applyOrElse")) {
      method.instructions.insertBefore(
          call,
          Code.of(
              new InsnNode(DUP_X2),
              new InsnNode(POP),
              new InsnNode(DUP2_X1),
              Entry.SCALA_CALLBACK.call()));
      method.instructions.insert(
          call, Code.of(new InsnNode(DUP), Entry.SCALA_CASES_RETURNED.call()));
    }
  }

  /** The method failed makes a success of an error, and foreach only logs one. */
  private static void reportOtherUse(ClassNode type, MethodNode method, MethodInsnNode call) {
    if (type.name.startsWith("scala/concurrent/Future")
        && call.owner.startsWith("scala/util/Success")
        && call.desc.startsWith("(Ljava/lang/Object;)")) {
      method.instructions.insertBefore(
          call, Code.of(new InsnNode(DUP), Entry.SCALA_ERROR_PROJECTED.call()));
    } else if (call.owner.equals("scala/concurrent/ExecutionContext")
        && call.name.equals("reportFailure")) {
      method.instructions.insertBefore(
          call, Code.of(new InsnNode(DUP), Entry.ERROR_WITHOUT_HANDLER.call()));
    }
  }

  /** Their lambdas that take an error run when no case of recover or recoverWith has matched. */
  private static boolean isDefaultOfRecovery(MethodNode method) {
    return method.name.contains("$anonfun$") && method.desc.contains("Ljava/lang/Throwable;)");
  }
}

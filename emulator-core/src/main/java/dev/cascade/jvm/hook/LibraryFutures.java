package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.DUP;

import java.util.List;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reports the errors that enter and leave a library's own implementation of {@code Future}. The
 * names are those of Guava 33's {@code AbstractFuture} and Netty 4's {@code DefaultPromise}; no
 * package is named, as many clients have a shaded copy. Reactor 3 tells by itself when nobody takes
 * an error.
 */
final class LibraryFutures {
  private static final List<String> SETTERS = List.of("setException", "setFailure", "tryFailure");
  private static final List<String> GETTERS = List.of("tryInternalFastPathGetFailure", "cause");

  private LibraryFutures() {}

  static void addCalls(ClassNode type) {
    if (VertxFutures.contains(type.name) || ScalaFutures.contains(type.name)) {
      return;
    }
    for (MethodNode method : type.methods) {
      boolean isGetter =
          GETTERS.contains(method.name) && method.desc.equals("()Ljava/lang/Throwable;");
      for (AbstractInsnNode node : method.instructions) {
        if ((isGetter && node.getOpcode() == ARETURN) || wrapsForGet(node)) {
          method.instructions.insertBefore(
              node, Code.of(new InsnNode(DUP), Entry.LIBRARY_FUTURE_READ.call()));
        }
      }
      if (isSetter(method)) {
        method.instructions.insert(
            Code.of(
                new VarInsnNode(ALOAD, 0),
                new VarInsnNode(ALOAD, 1),
                Entry.LIBRARY_FUTURE_FAILED.call()));
      } else if (type.name.endsWith("reactor/core/Exceptions")
          && method.name.equals("errorCallbackNotImplemented")) {
        method.instructions.insert(
            Code.of(new VarInsnNode(ALOAD, 0), Entry.ERROR_WITHOUT_HANDLER.call()));
      }
    }
  }

  private static boolean isSetter(MethodNode method) {
    return SETTERS.contains(method.name)
        && method.desc.startsWith("(Ljava/lang/Throwable;)")
        && !Code.isStatic(method.access)
        && method.instructions.size() > 0;
  }

  private static boolean wrapsForGet(AbstractInsnNode node) {
    return node instanceof MethodInsnNode call
        && call.owner.equals("java/util/concurrent/ExecutionException")
        && call.name.equals("<init>")
        && call.desc.endsWith("Ljava/lang/Throwable;)V");
  }
}

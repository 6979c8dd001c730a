package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;

import java.util.List;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Reports the errors that enter and leave the futures of Vert.x 4 and 5, also of a shaded copy. */
public final class VertxFutures {
  private static final String PACKAGE = "vertx/core/impl/future/";
  private static final List<String> SETTERS = List.of("tryFail", "completeInternal");
  private static final List<String> CALLBACKS = List.of("handle", "apply", "complete");

  private VertxFutures() {}

  /** Whether a class, named with dots or slashes, is part of their implementation. */
  public static boolean contains(String name) {
    return name.replace('.', '/').contains(PACKAGE);
  }

  /** Whether it is the interface, whose lambdas hand results to callbacks in Vert.x 5.2. */
  public static boolean isAdapter(String name) {
    return name.replace('.', '/').endsWith("vertx/core/Future");
  }

  static void addCalls(ClassNode type) {
    // The callback of Eventually gets no error.
    if (!(isAdapter(type.name) || contains(type.name)) || type.name.contains("/Eventually")) {
      return;
    }
    for (MethodNode method : type.methods) {
      int error = slotOfError(method);
      int result = isAdapter(type.name) ? slotOf(method, resultOf(type)) : -1;
      for (AbstractInsnNode node : method.instructions.toArray()) {
        if (method.name.equals("cause") && node.getOpcode() == ARETURN) {
          method.instructions.insertBefore(
              node, Code.of(new InsnNode(DUP), Entry.VERTX_FUTURE_READ.call()));
        } else if ((error >= 0 || result >= 0)
            && node instanceof MethodInsnNode call
            && call.itf
            && CALLBACKS.contains(call.name)) {
          InsnList report = copyReceiver(call);
          report.add(error >= 0 ? Code.of(new VarInsnNode(ALOAD, error)) : causeOf(result, type));
          report.add(Entry.VERTX_CALLBACK.call());
          method.instructions.insertBefore(node, report);
        }
      }
      if (error >= 0 && SETTERS.contains(method.name) && method.instructions.size() > 0) {
        method.instructions.insert(
            Code.of(new VarInsnNode(ALOAD, error), Entry.VERTX_FUTURE_FAILED.call()));
      }
    }
  }

  /** The slot of a parameter of type Throwable, or -1. */
  static int slotOfError(MethodNode method) {
    return slotOf(method, Type.getType(Throwable.class));
  }

  private static int slotOf(MethodNode method, Type wanted) {
    int slot = Code.isStatic(method.access) ? 0 : 1;
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      if (parameter.equals(wanted)) {
        return slot;
      }
      slot += parameter.getSize();
    }
    return -1;
  }

  /** The type AsyncResult, which lies beside the interface. */
  private static Type resultOf(ClassNode adapter) {
    return Type.getObjectType(adapter.name.replaceFirst("Future$", "AsyncResult"));
  }

  private static InsnList causeOf(int result, ClassNode adapter) {
    String owner = resultOf(adapter).getInternalName();
    return Code.of(
        new VarInsnNode(ALOAD, result),
        new MethodInsnNode(INVOKEINTERFACE, owner, "cause", "()Ljava/lang/Throwable;"));
  }

  /** Each callback takes one or two objects. */
  private static InsnList copyReceiver(MethodInsnNode call) {
    return Type.getArgumentCount(call.desc) == 1
        ? Code.of(new InsnNode(DUP2), new InsnNode(POP))
        : Code.of(new InsnNode(DUP2_X1), new InsnNode(POP2), new InsnNode(DUP_X2));
  }
}

package dev.cascade.jvm.hook;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import dev.cascade.random.Hash64;
import java.lang.invoke.SerializedLambda;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Turns {@code System::nanoTime} into a lambda, whose call is rewritten like any other. */
public final class MethodReferences {
  /** The hooked methods, by the names of their lambdas. */
  private static final Map<String, Handle> TARGETS = new ConcurrentHashMap<>();

  private MethodReferences() {}

  static void wrap(HookTable table, ClassNode type, InvokeDynamicInsnNode site) {
    if (!site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        || !(site.bsmArgs[1] instanceof Handle target)) {
      return;
    }
    boolean isStatic = target.getTag() == H_INVOKESTATIC;
    if (table.target(target.getOwner(), target.getName(), target.getDesc(), isStatic) == null
        && !Polls.readsInstant(target.getOwner(), target.getName())
        && Calls.stampFor(target.getOwner(), target.getName(), target.getDesc()) == null) {
      return;
    }
    Type[] operands =
        Code.operands(target.getOwner(), isStatic, target.getDesc()).toArray(new Type[0]);
    Type[] captured = Type.getArgumentTypes(site.desc);
    System.arraycopy(captured, 0, operands, 0, captured.length);
    MethodNode lambda =
        new MethodNode(
            ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC,
            "lambda$hooked$" + Long.toHexString(Hash64.of(target.toString())),
            Type.getMethodDescriptor(Type.getReturnType(target.getDesc()), operands),
            null,
            null);
    GeneratorAdapter code = new GeneratorAdapter(lambda, lambda.access, lambda.name, lambda.desc);
    code.loadArgs();
    code.visitMethodInsn(
        isStatic ? INVOKESTATIC : target.isInterface() ? INVOKEINTERFACE : INVOKEVIRTUAL,
        target.getOwner(),
        target.getName(),
        target.getDesc(),
        target.isInterface());
    code.returnValue();
    lambda.maxLocals = 2 * operands.length;
    if (type.methods.stream()
        .noneMatch(one -> one.name.equals(lambda.name) && one.desc.equals(lambda.desc))) {
      type.methods.add(lambda);
    }
    TARGETS.put(lambda.name, target);
    site.bsmArgs[1] =
        new Handle(
            H_INVOKESTATIC,
            type.name,
            lambda.name,
            lambda.desc,
            (type.access & ACC_INTERFACE) != 0);
  }

  /** The serial form must name the original method, which its class checks on reading. */
  @Hook(at = AFTER, of = "java/lang/invoke/SerializedLambda.<init>")
  public static void serialized(SerializedLambda form) {
    Handle target = TARGETS.get(form.getImplMethodName());
    if (target != null) {
      UNSAFE.putInt(form, offsetOf("implMethodKind"), target.getTag());
      UNSAFE.putReference(form, offsetOf("implClass"), target.getOwner());
      UNSAFE.putReference(form, offsetOf("implMethodName"), target.getName());
      UNSAFE.putReference(form, offsetOf("implMethodSignature"), target.getDesc());
    }
  }

  private static long offsetOf(String field) {
    return UNSAFE.objectFieldOffset(SerializedLambda.class, field);
  }
}

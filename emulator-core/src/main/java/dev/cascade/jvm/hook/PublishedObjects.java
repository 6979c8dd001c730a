package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.RETURN;

import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Lets each new object and lambda of a class escape, if it can refer to another object. HotSpot
 * does not allocate one that stays in its method, and a frame then shows null. What a thread holds
 * would so depend on when its code was compiled.
 */
final class PublishedObjects {
  private PublishedObjects() {}

  static void addCalls(ClassNode type, Set<String> skippedMethods) {
    boolean hasReference =
        type.fields.stream()
            .anyMatch(field -> !Code.isStatic(field.access) && field.desc.startsWith("L"));
    for (MethodNode method : type.methods) {
      if (skippedMethods.contains(method.name)) {
        continue;
      }
      for (AbstractInsnNode node : method.instructions.toArray()) {
        if (hasReference && method.name.equals("<init>") && node.getOpcode() == RETURN) {
          method.instructions.insertBefore(
              node, Code.of(new VarInsnNode(ALOAD, 0), Entry.PUBLISH.call()));
        } else if (capturesObject(node)) {
          method.instructions.insert(node, Code.of(new InsnNode(DUP), Entry.PUBLISH.call()));
        }
      }
    }
  }

  private static boolean capturesObject(AbstractInsnNode node) {
    return node instanceof InvokeDynamicInsnNode site
        && site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && Stream.of(Type.getArgumentTypes(site.desc))
            .anyMatch(captured -> captured.getSort() == Type.OBJECT);
  }
}

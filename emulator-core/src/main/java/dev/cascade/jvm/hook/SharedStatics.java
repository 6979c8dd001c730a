package dev.cascade.jvm.hook;

import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Decides which writes to the JDK's shared static fields are harmless. It runs while classes load,
 * and so uses no lambda.
 */
final class SharedStatics {
  private static final Map<String, List<String>> HARMLESS = FieldList.read("harmless-statics.txt");

  /** Parts of the names of methods whose results may differ between processes. */
  private static final List<String> SETTINGS =
      List.of(
          "Propert",
          "Provider",
          "Loader",
          "Logger",
          "Random",
          "doPrivileged",
          "getInstance",
          "getDefault");

  private SharedStatics() {}

  /** Whether harmless-statics.txt has a field, its class or its package. */
  static boolean isListed(String owner, String field) {
    for (String name = owner;
        !name.isEmpty();
        name = name.substring(0, name.lastIndexOf('/', name.length() - 2) + 1)) {
      List<String> fields = HARMLESS.getOrDefault(name, List.of());
      if (fields.contains("*") || fields.contains(field)) {
        return true;
      }
    }
    return false;
  }

  /** Whether this use of a shared field must fail a program's run. */
  static boolean refuses(MethodNode method, FieldInsnNode use) {
    return use.getOpcode() == Opcodes.PUTSTATIC
        && !isListed(use.owner, use.name)
        && !setsLazyConstant(method, use);
  }

  /** Whether a method without operands or settings fills a field that it has found to be null. */
  private static boolean setsLazyConstant(MethodNode method, FieldInsnNode write) {
    boolean isTested = false;
    for (AbstractInsnNode node = write; node != null; node = node.getPrevious()) {
      if (node instanceof MethodInsnNode call && readsSetting(call)) {
        return false;
      }
      isTested |=
          node instanceof FieldInsnNode read
              && read.getOpcode() == Opcodes.GETSTATIC
              && read.name.equals(write.name)
              && isTestedForNull(read);
    }
    return isTested
        && Code.isStatic(method.access)
        && method.desc.startsWith("()")
        && write.getPrevious().getOpcode() != Opcodes.ACONST_NULL;
  }

  private static boolean isTestedForNull(FieldInsnNode read) {
    AbstractInsnNode next = read.getNext();
    while (next.getOpcode() < 0 || next.getOpcode() == Opcodes.DUP || next instanceof VarInsnNode) {
      next = next.getNext();
    }
    return next.getOpcode() == Opcodes.IFNULL || next.getOpcode() == Opcodes.IFNONNULL;
  }

  private static boolean readsSetting(MethodInsnNode call) {
    for (String part : SETTINGS) {
      if (call.owner.contains(part) || call.name.contains(part)) {
        return true;
      }
    }
    return false;
  }
}

package dev.cascade.jvm.hook;

import java.util.List;
import java.util.StringJoiner;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the methods that costs name, as {@code a.Shop.price} or {@code a.Shop.price(String, int)}.
 */
public final class CostedMethods {
  private CostedMethods() {}

  /** Returns the class in such a name, with slashes. */
  public static String classOf(String name) {
    return name.substring(0, name.lastIndexOf('.')).replace('.', '/');
  }

  /** Whether one of the names is in a class. */
  public static boolean areIn(String type, List<String> names) {
    for (String name : names) {
      if (classOf(name).equals(type)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a name fits a method of its class. A bridge only forwards, and never fits. */
  public static boolean fits(String name, MethodNode method) {
    String own = name.substring(name.lastIndexOf('.') + 1).replace(" ", "");
    return (method.access & Opcodes.ACC_BRIDGE) == 0
        && (own.equals(method.name) || own.equals(signatureOf(method).replace(" ", "")));
  }

  /** Returns a method's name with the simple names of its parameters' types. */
  public static String signatureOf(MethodNode method) {
    StringJoiner text = new StringJoiner(", ", method.name + "(", ")");
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      String type = parameter.getClassName();
      text.add(type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1));
    }
    return text.toString();
  }

  /** Makes the methods pay first. The code has no amounts, so runs with other ones can share it. */
  static void addCalls(ClassNode type, List<String> names) {
    for (String name : names) {
      if (classOf(name).equals(type.name)) {
        for (MethodNode method : type.methods) {
          if (method.instructions.size() > 0 && fits(name, method)) {
            method.instructions.insert(Code.of(new LdcInsnNode(name), Entry.PAY.call()));
          }
        }
      }
    }
  }
}

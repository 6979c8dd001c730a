package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_ANNOTATION;
import static org.objectweb.asm.Opcodes.ACC_BRIDGE;
import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_STRICT;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.V1_5;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InnerClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Gives a class from before Java 7 the version of Java 5, the first with class constants. It
 * removes the flaws that HotSpot forgives only in older versions (classFileParser.cpp). ASM itself
 * drops repeated entries of inner classes.
 */
final class OldClasses {
  private OldClasses() {}

  static void raise(ClassNode type) {
    boolean isOlder = (type.version & 0xffff) < V1_5;
    boolean isInterface = (type.access & ACC_INTERFACE) != 0;
    type.version = V1_5;
    type.access = legalFlags(type.access);
    for (InnerClassNode inner : type.innerClasses) {
      inner.access = legalFlags(inner.access);
    }
    if (!isOlder) {
      return;
    }
    for (FieldNode field : type.fields) {
      field.access &= isInterface ? ~ACC_ENUM : ~0;
    }
    for (MethodNode method : type.methods) {
      method.localVariables = null; // they may repeat, and only debuggers read them
      if ((method.access & ACC_ABSTRACT) != 0) {
        method.access &= ~(ACC_SYNCHRONIZED | ACC_STRICT);
        method.access &= isInterface ? ~(ACC_PRIVATE | ACC_PROTECTED) : ~0;
      } else if (method.name.equals("<init>")) {
        method.access &= ~ACC_BRIDGE;
      }
    }
  }

  private static int legalFlags(int ofClass) {
    return (ofClass & ACC_INTERFACE) == 0
        ? ofClass & ~ACC_ANNOTATION
        : (ofClass | ACC_ABSTRACT) & ~(ACC_SUPER | ACC_ENUM);
  }

  /** A copy of the constant pool is quicker, but an old one may hold overlong UTF-8. */
  static ClassWriter writerFor(ClassReader original) {
    return original.readUnsignedShort(6) < V1_5 ? new ClassWriter(0) : new ClassWriter(original, 0);
  }
}

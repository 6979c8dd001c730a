package dev.cascade.engine.agent;

import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Adds {@link Hooks#usedStatic} wherever the application reads or assigns a static field. */
final class StaticsRewriter extends ClassVisitor {
  /** Stack slots for the hook's arguments. */
  private static final int EXTRA_STACK = 3;

  private boolean hasHooks;

  private StaticsRewriter(@Nullable ClassVisitor next) {
    super(Opcodes.ASM9, next);
  }

  static boolean concerns(String type, ProtectionDomain domain, byte[] bytes) {
    if (!CallTable.current().coversRuntime()
        || !ApplicationCode.contains(type, domain)
        || ClassFiles.versionOf(bytes) < Opcodes.V1_5) { // it has no class literals
      return false;
    }
    StaticsRewriter trial = new StaticsRewriter(null);
    ClassFiles.reader(bytes).accept(trial, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return trial.hasHooks;
  }

  static byte[] rewrite(byte[] bytes) {
    return ClassFiles.withOptionalHooks(bytes, StaticsRewriter::new);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String descriptor, String signature, String[] thrown) {
    MethodVisitor next = super.visitMethod(access, method, descriptor, signature, thrown);
    if (method.equals("<clinit>")) {
      return next;
    }
    return new MethodVisitor(Opcodes.ASM9, next) {
      @Override
      public void visitFieldInsn(int opcode, String owner, String name, String type) {
        super.visitFieldInsn(opcode, owner, name, type);
        if ((opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC)
            && !owner.startsWith("java/")
            && !Origins.isFramework(owner.replace('/', '.'))) {
          hasHooks = true;
          super.visitLdcInsn(Type.getObjectType(owner));
          super.visitLdcInsn(name);
          super.visitInsn(opcode == Opcodes.PUTSTATIC ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
          super.visitMethodInsn(
              Opcodes.INVOKESTATIC,
              Type.getInternalName(Hooks.class),
              "usedStatic",
              "(Ljava/lang/Class;Ljava/lang/String;Z)V",
              false);
        }
      }

      @Override
      public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + EXTRA_STACK, maxLocals);
      }
    };
  }
}

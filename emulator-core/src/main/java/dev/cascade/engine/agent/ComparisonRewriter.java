package dev.cascade.engine.agent;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Shows {@link Hooks} both operands wherever a class compares or subtracts possible times. */
final class ComparisonRewriter extends ClassVisitor {
  private static final Pattern OWNERS =
      Pattern.compile(
          "java/(time/.*|util/(Date|\\w*Calendar)|lang/(Long|Math|Comparable))"
              + "|scala/concurrent/duration/.*");
  private static final Pattern METHODS =
      Pattern.compile(
          "compare(To)?|is(After|Before)|after|before|between|until|min|max|subtractExact"
              + "|\\$?minus|\\$(less|greater).*");

  /** Stack slots for the copied operands and the caller's name. */
  private static final int EXTRA_STACK = 3;

  private final String type;
  private boolean hasHooks;

  private ComparisonRewriter(@Nullable ClassVisitor next, String type) {
    super(Opcodes.ASM9, next);
    this.type = type;
  }

  static boolean concerns(String type, byte[] bytes) {
    if (!CallTable.current().hasRedirects() || !Origins.mayCompareTimes(type)) {
      return false;
    }
    ComparisonRewriter trial = new ComparisonRewriter(null, type);
    ClassFiles.reader(bytes).accept(trial, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return trial.hasHooks;
  }

  static byte[] rewrite(String type, byte[] bytes) {
    return ClassFiles.withOptionalHooks(bytes, next -> new ComparisonRewriter(next, type));
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String descriptor, String signature, String[] thrown) {
    return new MethodVisitor(
        Opcodes.ASM9, super.visitMethod(access, method, descriptor, signature, thrown)) {
      @Override
      public void visitInsn(int opcode) {
        switch (opcode) {
          case Opcodes.LSUB, Opcodes.LCMP -> showNumbers("(JJLjava/lang/String;)J");
          case Opcodes.DSUB, Opcodes.DCMPG, Opcodes.DCMPL -> showNumbers("(DDLjava/lang/String;)D");
          default -> {}
        }
        super.visitInsn(opcode);
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String called, boolean isInterface) {
        if (OWNERS.matcher(owner).matches() && METHODS.matcher(name).matches()) {
          String arguments = called.substring(1, called.indexOf(')')).replaceAll("L[^;]*;", "L");
          String operands = (opcode == Opcodes.INVOKESTATIC ? "" : "L") + arguments;
          if (operands.equals("JJ")) {
            showNumbers("(JJLjava/lang/String;)J");
          } else if (operands.matches("LLL?")) {
            showObjects(name.equals("until") && operands.length() == 3);
          }
        }
        super.visitMethodInsn(opcode, owner, name, called, isInterface);
      }

      @Override
      public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + EXTRA_STACK, maxLocals);
      }

      private void showNumbers(String hook) {
        super.visitInsn(Opcodes.DUP2_X2); // b a b
        call(hook); // b a
        super.visitInsn(Opcodes.DUP2_X2);
        super.visitInsn(Opcodes.POP2); // a b
      }

      private void showObjects(boolean areBelowUnit) {
        if (areBelowUnit) {
          super.visitInsn(Opcodes.DUP_X2);
          super.visitInsn(Opcodes.POP); // unit a b
        }
        super.visitInsn(areBelowUnit ? Opcodes.DUP2_X1 : Opcodes.DUP2);
        call("(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/String;)V");
      }

      private void call(String hook) {
        hasHooks = true;
        super.visitLdcInsn(CallRewriter.caller(type, method));
        super.visitMethodInsn(
            Opcodes.INVOKESTATIC, Type.getInternalName(Hooks.class), "comparing", hook, false);
      }
    };
  }
}

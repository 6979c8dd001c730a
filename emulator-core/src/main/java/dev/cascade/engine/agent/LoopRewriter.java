package dev.cascade.engine.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Adds {@link Hooks#looping} to a class's loops, and to its lambdas, which loops of the JDK and of
 * Scala call. It must be there beforehand, since the JVM cannot change a running method. The user's
 * own classes also get {@link Hooks#running}, and static initializers get {@link
 * Hooks#initializing}.
 */
final class LoopRewriter extends ClassVisitor {
  private final boolean isOwn;
  private boolean hasPolls;

  private LoopRewriter(@Nullable ClassVisitor next, boolean isOwn) {
    super(Opcodes.ASM9, next);
    this.isOwn = isOwn;
  }

  static boolean concerns(byte[] bytes, boolean isOwn) {
    LoopRewriter trial = new LoopRewriter(null, isOwn);
    ClassFiles.reader(bytes).accept(trial, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return trial.hasPolls;
  }

  static byte[] rewrite(byte[] bytes, boolean isOwn) {
    return ClassFiles.withOptionalHooks(bytes, next -> new LoopRewriter(next, isOwn));
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] thrown) {
    return new MethodVisitor(
        Opcodes.ASM9, super.visitMethod(access, name, descriptor, signature, thrown)) {
      private final List<Label> passed = new ArrayList<>();

      @Override
      public void visitCode() {
        super.visitCode();
        pollIf(name.contains("lambda$") || name.startsWith("$anonfun$"));
        if (name.equals("<clinit>")) {
          call("initializing");
        }
      }

      @Override
      public void visitInsn(int opcode) {
        if (isOwn
            && opcode == Opcodes.RETURN
            && descriptor.equals("()V")
            && !name.startsWith("<")) {
          call("running");
        }
        super.visitInsn(opcode);
      }

      @Override
      public void visitLabel(Label label) {
        passed.add(label);
        super.visitLabel(label);
      }

      @Override
      public void visitJumpInsn(int opcode, Label target) {
        pollIf(passed.contains(target));
        super.visitJumpInsn(opcode, target);
      }

      @Override
      public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
        pollBeforeSwitch(otherwise, cases);
        super.visitTableSwitchInsn(min, max, otherwise, cases);
      }

      @Override
      public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
        pollBeforeSwitch(otherwise, cases);
        super.visitLookupSwitchInsn(otherwise, keys, cases);
      }

      private void pollBeforeSwitch(Label otherwise, Label[] cases) {
        pollIf(passed.contains(otherwise) || Stream.of(cases).anyMatch(passed::contains));
      }

      private void pollIf(boolean repeats) {
        if (repeats) {
          call("looping");
        }
      }

      private void call(String hook) {
        hasPolls = true;
        super.visitMethodInsn(
            Opcodes.INVOKESTATIC, Type.getInternalName(Hooks.class), hook, "()V", false);
      }
    };
  }
}

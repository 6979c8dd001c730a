package dev.cascade.engine.agent;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Gives each {@code …Async} call of Scala's stage the executor of {@link AskStages}. */
final class StageRewriter implements ClassFileTransformer {
  private static final String EXECUTOR = "Ljava/util/concurrent/Executor;";

  private final Class<?> stage;
  private volatile boolean hasRewritten;

  private StageRewriter(Class<?> stage) {
    this.stage = stage;
  }

  static void install(Instrumentation jvm)
      throws ReflectiveOperationException, UnmodifiableClassException {
    StageRewriter rewriter =
        new StageRewriter(Class.forName("scala.concurrent.impl.FutureConvertersImpl$CF"));
    Class.forName(AskStages.class.getName(), false, rewriter.stage.getClassLoader()); // must see it
    jvm.addTransformer(rewriter, true);
    jvm.retransformClasses(rewriter.stage);
    if (!rewriter.hasRewritten) {
      throw new IllegalStateException(rewriter.stage + " was not rewritten");
    }
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> loaded,
      ProtectionDomain domain,
      byte[] bytes) {
    if (loaded != stage) {
      return null;
    }
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    ClassFiles.reader(bytes)
        .accept(
            new ClassVisitor(Opcodes.ASM9, writer) {
              @Override
              public MethodVisitor visitMethod(
                  int access, String method, String descriptor, String signature, String[] thrown) {
                MethodVisitor next =
                    super.visitMethod(access, method, descriptor, signature, thrown);
                return (access & Opcodes.ACC_STATIC) == 0 ? new Calls(next) : next;
              }
            },
            0);
    return writer.toByteArray();
  }

  private final class Calls extends MethodVisitor {
    Calls(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if (!name.endsWith("Async") || descriptor.contains(EXECUTOR)) {
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        return;
      }
      super.visitVarInsn(Opcodes.ALOAD, 0);
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          AskStages.class.getName().replace('.', '/'),
          "executorOf",
          "(Ljava/util/concurrent/CompletableFuture;)" + EXECUTOR,
          false);
      super.visitMethodInsn(
          opcode, owner, name, descriptor.replace(")", EXECUTOR + ")"), isInterface);
      hasRewritten = true;
    }
  }
}

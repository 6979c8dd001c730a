package dev.cascade.models.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Class files with flaws that HotSpot forgives only before Java 5. */
@OnLinux
class OldClassesScenarioTest {
  @TempDir private Path folder;

  static final class App {
    public static void main(String[] arguments) throws ReflectiveOperationException {
      System.out.println("text " + Class.forName("Old").getMethod("text").invoke(null));
      System.out.println("methods " + Class.forName("Face").getMethods().length);
    }
  }

  /** It has a subroutine, a variable that is listed twice, and an A that takes two bytes. */
  private static byte[] oldClass() {
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(Opcodes.V1_3, ACC_PUBLIC | ACC_ABSTRACT, "Old", null, "java/lang/Object", null);
    type.visitInnerClass("Old$Inner", "Old", "Inner", ACC_INTERFACE | ACC_SUPER);
    type.visitMethod(ACC_ABSTRACT | Opcodes.ACC_STRICT, "strict", "()V", null, null);
    MethodVisitor code =
        type.visitMethod(
            ACC_PUBLIC | ACC_STATIC | ACC_SYNCHRONIZED, "text", "()Ljava/lang/String;", null, null);
    Label start = new Label();
    Label subroutine = new Label();
    code.visitLabel(start);
    code.visitJumpInsn(Opcodes.JSR, subroutine);
    code.visitLdcInsn("<##>");
    code.visitInsn(Opcodes.ARETURN);
    code.visitLabel(subroutine);
    code.visitVarInsn(Opcodes.ASTORE, 0);
    code.visitVarInsn(Opcodes.RET, 0);
    code.visitLocalVariable("twice", "I", null, start, subroutine, 0);
    code.visitLocalVariable("twice", "I", null, start, subroutine, 0);
    code.visitMaxs(0, 0);
    return new String(type.toByteArray(), ISO_8859_1)
        .replace("<##>", "<\u00c1\u0081>")
        .getBytes(ISO_8859_1);
  }

  /** It is not marked as abstract. Shared classes need Java 8 for its initializer. */
  private static byte[] oldInterface() {
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(Opcodes.V1_1, ACC_PUBLIC | ACC_INTERFACE, "Face", null, "java/lang/Object", null);
    type.visitMethod(ACC_PUBLIC | ACC_ABSTRACT | ACC_SYNCHRONIZED, "run", "()V", null, null);
    MethodVisitor code = type.visitMethod(ACC_STATIC, "<clinit>", "()V", null, null);
    code.visitInsn(Opcodes.RETURN);
    code.visitMaxs(0, 0);
    return type.toByteArray();
  }

  @ParameterizedTest
  @EnumSource
  void theyLoadAsInARealJvm(JvmConfig.Classes classes) throws IOException {
    Files.write(folder.resolve("Old.class"), oldClass());
    Files.write(folder.resolve("Face.class"), oldInterface());
    JvmProgram app = JvmProgram.of("app", 1).jars(List.of(folder)).main(App.class);

    assertThat(Programs.log(app.classes(classes))).contains("app-1 text <A>", "app-1 methods 1");
  }
}

package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;

import dev.cascade.jvm.hook.Internals;
import java.io.File;
import java.io.StringReader;
import java.lang.instrument.ClassFileTransformer;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** A coverage agent in the test's JVM changes the classes of programs before Cascade does. */
@OnLinux
class OtherAgentScenarioTest {
  private static final String OWN = OtherAgentScenarioTest.class.getName().replace('.', '/');

  static class Parent {
    static int inherited = 1;
  }

  static final class Child extends Parent {
    static int own = 2;
  }

  /** Its rewriting needs the fields of the child before an agent has changed that. */
  static final class Sum {
    static int of() {
      return Child.own + Child.inherited;
    }
  }

  static final class App {
    public static void main(String[] arguments) throws Exception {
      Class.forName(Parent.class.getName()); // no rewriting has needed its fields yet
      System.out.println("sum " + Sum.of());
      System.out.println("fields " + Child.class.getDeclaredFields().length);
      Waits.withoutAStore();
      System.out.println("waited until " + System.nanoTime());
      if (arguments.length > 0) {
        Waits.inEachForm();
        String empty = "<schema xmlns='http://www.w3.org/2001/XMLSchema'/>";
        System.out.println(
            SchemaFactory.newInstance("http://www.w3.org/2001/XMLSchema")
                .newSchema(new StreamSource(new StringReader(empty))));
      }
    }
  }

  static final class Waits {
    /** It counts as a busy wait, in which time passes. A probe is a store. */
    static void withoutAStore() {
      AtomicInteger rounds = new AtomicInteger();
      while (rounds.incrementAndGet() < 100_000) {}
    }

    /** JaCoCo inverts the first loop's condition; the second only looks like that. */
    static void inEachForm() {
      int sum = 0;
      int i;
      for (i = 0; i < 3_000_000; i++) {
        sum += Math.abs(i);
        if (sum == -1) {
          break;
        }
      }
      System.out.println(sum + " at " + System.nanoTime());
      for (i = 0; ; i++) {
        if (i > 3_000_000) {
          break;
        }
        sum += Math.abs(i);
      }
      System.out.println(sum + " at " + System.nanoTime());
    }
  }

  /** Does as JaCoCo before Java 11: each class has a private array of probes, of its own length. */
  private static final class Coverage implements ClassFileTransformer {
    @Override
    public byte[] transform(
        ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] file) {
      if (!List.of(OWN + "$Parent", OWN + "$Child", OWN + "$Waits").contains(name)) {
        return null;
      }
      ClassNode type = new ClassNode();
      new ClassReader(file).accept(type, 0);
      int length = name.endsWith("Parent") ? 1 : 2;
      for (MethodNode method : type.methods) {
        MethodNode first = new MethodNode();
        first.visitMethodInsn(Opcodes.INVOKESTATIC, name, "$jacocoInit", "()[Z", false);
        first.visitVarInsn(Opcodes.ASTORE, method.maxLocals);
        addProbe(first, method.maxLocals, length - 1);
        for (AbstractInsnNode node : method.instructions.toArray()) {
          if (node instanceof JumpInsnNode && node.getOpcode() == Opcodes.GOTO) {
            MethodNode probe = new MethodNode();
            addProbe(probe, method.maxLocals, 0);
            method.instructions.insertBefore(node, probe.instructions);
          }
        }
        method.instructions.insert(first.instructions);
      }
      addArray(type, length);
      ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
      type.accept(writer);
      return writer.toByteArray();
    }

    private static void addProbe(MethodVisitor code, int array, int index) {
      code.visitVarInsn(Opcodes.ALOAD, array);
      code.visitIntInsn(Opcodes.BIPUSH, index);
      code.visitInsn(Opcodes.ICONST_1);
      code.visitInsn(Opcodes.BASTORE);
    }

    private static void addArray(ClassNode type, int length) {
      type.visitField(ACC_PRIVATE | ACC_STATIC, "$jacocoData", "[Z", null, null);
      MethodVisitor code =
          type.visitMethod(ACC_PRIVATE | ACC_STATIC, "$jacocoInit", "()[Z", null, null);
      Label known = new Label();
      code.visitFieldInsn(Opcodes.GETSTATIC, type.name, "$jacocoData", "[Z");
      code.visitJumpInsn(Opcodes.IFNONNULL, known);
      code.visitIntInsn(Opcodes.BIPUSH, length);
      code.visitIntInsn(Opcodes.NEWARRAY, Opcodes.T_BOOLEAN);
      code.visitFieldInsn(Opcodes.PUTSTATIC, type.name, "$jacocoData", "[Z");
      code.visitLabel(known);
      code.visitFieldInsn(Opcodes.GETSTATIC, type.name, "$jacocoData", "[Z");
      code.visitInsn(Opcodes.ARETURN);
    }
  }

  /** Each folder makes another class path, so that no class is loaded yet. */
  private static List<String> logOf(Path folder, JvmConfig.Classes classes) {
    return Programs.log(
        JvmProgram.of("app", 2).jars(List.of(folder)).main(App.class).classes(classes));
  }

  @Test
  void probesChangeNoHistory(@TempDir Path plain, @TempDir Path covered) {
    List<String> expected = logOf(plain, JvmConfig.Classes.FRESH);
    Coverage coverage = new Coverage();
    Internals.AGENT.addTransformer(coverage);
    try {
      assertThat(expected).contains("app-1 sum 3", "app-2 sum 3");
      assertThat(logOf(covered, JvmConfig.Classes.SHARED)).isEqualTo(expected);
      assertThat(logOf(covered, JvmConfig.Classes.FRESH)).isEqualTo(expected);
    } finally {
      Internals.AGENT.removeTransformer(coverage);
    }
  }

  /** Prints the logs of both ways to load classes, with some jars. */
  public static void main(String[] jars) {
    for (JvmConfig.Classes classes : JvmConfig.Classes.values()) {
      Programs.log(JvmProgram.of("app", 2).jars(jars).main(App.class, "all").classes(classes))
          .forEach(System.out::println);
    }
    System.exit(0);
  }

  @Test
  @Tag("long")
  void oldXercesRunsAlikeUnderJacoco() throws Exception {
    String xerces = RealSystems.jarsOf("xerces:xercesImpl:2.12.0");
    File packed = RealSystems.libOf("org.jacoco:org.jacoco.agent:0.8.14").toFile().listFiles()[0];
    Path agent = packed.toPath().getParent().resolveSibling("jacocoagent.jar");
    try (var jar = FileSystems.newFileSystem(packed.toPath())) {
      Files.write(agent, Files.readAllBytes(jar.getPath("jacocoagent.jar")));
    }

    assertThat(RealJvm.run("-javaagent:" + agent + "=output=none", getClass(), xerces))
        .isEqualTo(RealJvm.run("-ea", getClass(), xerces))
        .anyMatch(line -> line.contains("org.apache.xerces"));
  }
}

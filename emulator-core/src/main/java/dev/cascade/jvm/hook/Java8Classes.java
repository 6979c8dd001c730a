package dev.cascade.jvm.hook;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/** Raises a class file to the version of Java 8, which demands stack frames. It loads no class. */
final class Java8Classes {
  private Java8Classes() {}

  static byte[] of(byte[] file, Function<String, @Nullable String> superclassOf) {
    ClassWriter writer =
        new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
          @Override
          protected String getCommonSuperClass(String one, String other) {
            List<String> above = lineOf(one).toList();
            return lineOf(other).filter(above::contains).findFirst().orElseThrow();
          }

          private Stream<String> lineOf(String type) {
            return Stream.iterate(type, Objects::nonNull, superclassOf::apply);
          }
        };
    new ClassReader(file)
        .accept(
            new ClassVisitor(Opcodes.ASM9, writer) {
              @Override
              public void visit(
                  int version,
                  int access,
                  String name,
                  @Nullable String signature,
                  String superName,
                  String[] interfaces) {
                super.visit(Opcodes.V1_8, access, name, signature, superName, interfaces);
              }
            },
            ClassReader.SKIP_FRAMES);
    return writer.toByteArray();
  }
}

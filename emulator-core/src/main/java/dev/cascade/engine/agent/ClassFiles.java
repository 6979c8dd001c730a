package dev.cascade.engine.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;

/** Reads and rewrites the files of users' classes, for any version of Java; no API. */
public final class ClassFiles {
  /** The offset of the major version (JVMS 4.1). */
  private static final int VERSION = 6;

  private ClassFiles() {}

  static Optional<byte[]> of(Class<?> type) throws IOException {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
    }
  }

  static short versionOf(byte[] file) {
    return ByteBuffer.wrap(file).getShort(VERSION);
  }

  /**
   * Hides a later version from ASM's check, as users cannot replace our copy of ASM. It still
   * rejects an unknown constant or instruction.
   */
  public static ClassReader reader(byte[] file) {
    if (versionOf(file) <= Opcodes.V25) {
      return new ClassReader(file);
    }
    byte[] copy = file.clone();
    ByteBuffer.wrap(copy).putShort(VERSION, (short) Opcodes.V25);
    ClassReader reader = new ClassReader(copy);
    ByteBuffer.wrap(copy).putShort(VERSION, versionOf(file));
    return reader;
  }

  /** Rewrites a class, unless a method would grow too large: it must keep its other hooks. */
  static byte[] withOptionalHooks(byte[] file, UnaryOperator<ClassVisitor> rewriter) {
    ClassReader reader = reader(file);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(rewriter.apply(writer), 0);
    try {
      return writer.toByteArray();
    } catch (MethodTooLargeException generated) {
      return file;
    }
  }
}

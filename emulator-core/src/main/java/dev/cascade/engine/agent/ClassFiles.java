package dev.cascade.engine.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/** Reads the files of users' classes, for any version of Java. */
final class ClassFiles {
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
  static ClassReader reader(byte[] file) {
    if (versionOf(file) <= Opcodes.V25) {
      return new ClassReader(file);
    }
    byte[] copy = file.clone();
    ByteBuffer.wrap(copy).putShort(VERSION, (short) Opcodes.V25);
    ClassReader reader = new ClassReader(copy);
    ByteBuffer.wrap(copy).putShort(VERSION, versionOf(file));
    return reader;
  }
}

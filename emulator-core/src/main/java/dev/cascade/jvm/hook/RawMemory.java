package dev.cascade.jvm.hook;

import java.lang.reflect.Field;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/** The methods of {@code jdk.internal.misc.Unsafe} that hooks need, with the same signatures. */
public interface RawMemory {
  long objectFieldOffset(Class<?> type, String field);

  long staticFieldOffset(Field field);

  Object staticFieldBase(Field field);

  boolean shouldBeInitialized(Class<?> type);

  void ensureClassInitialized(Class<?> type);

  Object allocateInstance(Class<?> type);

  Class<?> defineClass(
      String name,
      byte[] file,
      int from,
      int length,
      @Nullable ClassLoader loader,
      @Nullable ProtectionDomain domain);

  void throwException(Throwable thrown);

  @Nullable Object getReference(Object base, long offset);

  void putReference(Object base, long offset, @Nullable Object value);

  boolean getBoolean(@Nullable Object base, long offset);

  void putBoolean(@Nullable Object base, long offset, boolean value);

  byte getByte(@Nullable Object base, long offset);

  short getShort(@Nullable Object base, long offset);

  void putShort(@Nullable Object base, long offset, short value);

  int getInt(@Nullable Object base, long offset);

  void putInt(@Nullable Object base, long offset, int value);

  long getLong(@Nullable Object base, long offset);

  void putLong(@Nullable Object base, long offset, long value);

  boolean compareAndSetLong(@Nullable Object base, long offset, long expected, long value);

  void copyMemory(
      @Nullable Object from, long fromOffset, @Nullable Object to, long toOffset, long bytes);

  void setMemory(@Nullable Object base, long offset, long bytes, byte value);

  long allocateMemory(long bytes);

  void freeMemory(long address);
}

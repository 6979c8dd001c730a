package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives the JDK's classes and enum constants the same place in a hash table in every JVM. A real
 * thread may have hashed one first, and that hash must stay. So an emulated thread adds such a key
 * under the hash that it would have drawn, and all threads look under both.
 */
public final class ConstantKeys {
  private static final Class<?> FIXED_SET = Internals.type("java/util/ImmutableCollections$SetN");
  private static final Class<?> FIXED_MAP = Internals.type("java/util/ImmutableCollections$MapN");

  static {
    Internals.UNSAFE.ensureClassInitialized(Alias.class); // to load a class takes a hash table
  }

  /** Stands for a key in one lookup. The tables call equals on the object that they look for. */
  record Alias(Object key, int hash) {
    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return key.equals(other);
    }
  }

  private ConstantKeys() {}

  @Hook(at = ENTRY, onEveryThread = true)
  public static @Nullable Object keyToHash(@Nullable Object key, Object table) {
    return key instanceof Class<?> || key instanceof Enum<?> ? forConstant(key, table) : key;
  }

  private static Object forConstant(Object key, Object table) {
    Class<?> type = key instanceof Class<?> named ? named : key.getClass();
    if (!type.getModule().isNamed() || !isPlain(table.getClass())) {
      return key;
    }
    IdentityHashes.stamp(key);
    Alias drawn = new Alias(key, IdentityHashes.ofConstant(key));
    if (drawn.hash() == key.hashCode()) {
      return key;
    }
    Carrier carrier = Carrier.current();
    boolean isUnderDrawn =
        (carrier != null && carrier.inside != null)
            ? !contains(table, new Alias(key, key.hashCode()))
            : contains(table, drawn);
    return isUnderDrawn ? drawn : key;
  }

  /** A subclass might see the lookup. */
  private static boolean isPlain(Class<?> table) {
    return table == HashMap.class
        || table == ConcurrentHashMap.class
        || table == FIXED_SET
        || table == FIXED_MAP;
  }

  private static boolean contains(Object table, Alias key) {
    return table instanceof Map<?, ?> map ? map.containsKey(key) : ((Set<?>) table).contains(key);
  }
}

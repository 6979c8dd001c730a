package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.Statics;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Refuses a property that the JDK would ignore in one process; see shared-properties.txt. */
public final class PropertyHooks {
  private static final String TABLE = "java/util/Properties.";
  private static final Map<String, Sharing> BY_KEY = new LinkedHashMap<>();

  /** In falling order, so that a longer match comes first. */
  private static final Map<String, Sharing> BY_PREFIX = new TreeMap<>(Comparator.reverseOrder());

  /** The effect on a process of a property that the JDK reads into shared state. */
  public enum Sharing {
    /** It has the real JVM's value, and may set no other. */
    FIXED,
    /** Its command line may have no other value than the real JVM's. */
    AT_START,
    /** The shared value has no effect on it. */
    HARMLESS
  }

  static {
    try (InputStream in =
        Objects.requireNonNull(PropertyHooks.class.getResourceAsStream("shared-properties.txt"))) {
      new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.matches("\\w.*"))
          .forEach(PropertyHooks::add);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private PropertyHooks() {}

  private static void add(String line) {
    List<String> words = List.of(line.split(" +"));
    for (String key : words.subList(1, words.size())) {
      (key.endsWith("*") ? BY_PREFIX : BY_KEY)
          .put(key.replace("*", ""), Sharing.valueOf(words.get(0)));
    }
  }

  /** Returns null for a key that is not listed. */
  public static @Nullable Sharing sharingOf(String key) {
    for (Map.Entry<String, Sharing> prefix : BY_PREFIX.entrySet()) {
      if (key.startsWith(prefix.getKey())) {
        return BY_KEY.getOrDefault(key, prefix.getValue());
      }
    }
    return BY_KEY.get(key);
  }

  private static boolean is(Sharing sharing, String key, String value) {
    return BY_KEY.get(key + "=" + value) == sharing || sharingOf(key) == sharing;
  }

  /** Whether a system property of the real JVM applies to each process too. */
  public static boolean isInherited(String key) {
    return is(Sharing.FIXED, key, System.getProperty(key, ""));
  }

  /** Checks a property of the command line. */
  public static void startWithProperty(String key, String value) {
    if (is(Sharing.AT_START, key, value) || is(Sharing.FIXED, key, value)) {
      requireReal(key, value, () -> System.getProperty(key, Security.getProperty(key)));
    } else if (key.equals("java.security.manager") && !value.matches("(dis)?allow")) {
      throw RefusalHooks.refuseUse("a security manager");
    } else if (key.equals("user.dir") && !value.equals("/")) {
      throw RefusalHooks.refuseUse("a working folder other than / (user.dir)");
    }
  }

  /** Both setProperty methods end here, and so does a file of security properties. */
  @Hook(
      at = BEFORE,
      of = {TABLE + "put", TABLE + "putIfAbsent", TABLE + "replace", TABLE + "merge"})
  public static void put(Properties table, @Nullable Object name, @Nullable Object text) {
    if (name instanceof String key
        && text instanceof String value
        && is(Sharing.FIXED, key, value)) {
      if (isTableOf("java/lang/System", table)) {
        requireReal(key, value, () -> System.getProperty(key, Security.getProperty(key)));
      } else if (isTableOf("java/security/Security", table)) {
        requireReal(key, value.strip(), () -> Security.getProperty(key));
      }
    }
  }

  @Hook(
      at = AFTER,
      of = {TABLE + "compute", TABLE + "computeIfAbsent", TABLE + "computeIfPresent"})
  public static @Nullable Object computed(@Nullable Object value, Properties table, Object key) {
    put(table, key, value);
    return value;
  }

  @Hook(
      at = AFTER,
      of = {TABLE + "putAll", TABLE + "replaceAll", "java/lang/System.setProperties"})
  public static void changed(@Nullable Properties table) {
    if (table != null && isTableOf("java/lang/System", table)) {
      for (String key : table.stringPropertyNames()) {
        put(table, key, table.getProperty(key));
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // a copy of the table has no effect
  private static boolean isTableOf(String owner, Object table) {
    return table == Statics.get(owner, "props");
  }

  private static void requireReal(String key, String value, Callable<String> real) {
    if (!value.equals(Outside.get(real))) {
      throw GuestJvm.current()
          .refuse(
              "The property (%s) cannot be set for one emulated process. Maybe leave it out, or set it for the real JVM too?"
                  .formatted(key));
    }
  }
}

package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Statics;
import dev.cascade.random.Hash64;
import java.lang.invoke.MethodHandle;
import java.security.AlgorithmConstraints;
import java.security.CryptoPrimitive;
import java.security.NoSuchAlgorithmException;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The static state of the JDK for which a line in process-statics.txt is not enough. */
public final class StaticStateHooks {
  private static final String LEVELS = "java/util/logging/Level$KnownLevel";
  private static final String PROXIES = "java/lang/reflect/Proxy$ProxyBuilder";
  private static final String TLS = "javax/net/ssl/SSLContext";

  private boolean knowsLevels;

  /** Precedes each use of the table, which the standard levels enter only once in a real JVM. */
  @Hook(at = BEFORE, of = LEVELS + ".purge")
  public static void addStandardLevels() {
    StaticStateHooks own = GuestJvm.current().part(StaticStateHooks.class);
    if (!own.knowsLevels) {
      own.knowsLevels = true;
      MethodHandle add = Internals.method(LEVELS, "add", Level.class);
      Stream.of(
              Level.OFF,
              Level.SEVERE,
              Level.WARNING,
              Level.INFO,
              Level.CONFIG,
              Level.FINE,
              Level.FINER,
              Level.FINEST,
              Level.ALL)
          .forEach(level -> Internals.call(add, level));
    }
  }

  /** The loader may outlive the process, which loses no weak reference anyway. */
  @Hook(at = INSTEAD, of = LEVELS + ".registerWithClassLoader")
  public static void keepLevel() {}

  /** The original sets the field through a handle. */
  @Hook(at = BEFORE, of = TLS + ".getDefault")
  public static void createDefaultContext() throws NoSuchAlgorithmException {
    if (Statics.get(TLS, "defaultContext") == null) {
      SSLContext.setDefault(SSLContext.getInstance("Default"));
    }
  }

  /** The constants of that enum remember what the real JVM's jdk.tls.disabledAlgorithms permits. */
  @Hook(at = INSTEAD, of = "sun/security/ssl/SSLContextImpl.getAvailableProtocols")
  public static List<Object> permittedProtocols(Object[] candidates) {
    AlgorithmConstraints own =
        (AlgorithmConstraints)
            Objects.requireNonNull(
                Statics.get("sun/security/ssl/SSLAlgorithmConstraints", "DEFAULT_SSL_ONLY"));
    long name = UNSAFE.objectFieldOffset(candidates.getClass().getComponentType(), "name");
    return Stream.of(candidates)
        .filter(
            one ->
                own.permits(
                    EnumSet.of(CryptoPrimitive.KEY_AGREEMENT),
                    (String) UNSAFE.getReference(one, name),
                    null))
        .toList();
  }

  /** The original keeps the first caller's logger, through a handle. */
  @Hook(at = INSTEAD, of = "jdk/internal/event/EventHelper.isLoggingSecurity")
  public static boolean logsSecurityEvents() {
    return false;
  }

  /** Only the first process would print these warnings, which name real paths. */
  @Hook(
      at = INSTEAD,
      of = {"sun/misc/Unsafe.beforeMemoryAccess", "java/lang/Module.ensureNativeAccess"})
  public static void warnOnce() {}

  /** Numbers a proxy class by its interfaces, as a count would depend on earlier runs. */
  @Hook(at = BEFORE, of = PROXIES + ".defineProxyClass")
  public static void numberProxy(Object place, List<Class<?>> interfaces) {
    Statics.set(
        PROXIES, "nextUniqueNumber", new AtomicLong(Hash64.of(interfaces.toString()) >>> 1));
  }

  /** A loader has one such module, so all may have the same name. */
  @Hook(at = BEFORE, of = PROXIES + ".getDynamicModule")
  public static void numberProxyModule() {
    Statics.set(PROXIES, "counter", new AtomicInteger());
  }
}

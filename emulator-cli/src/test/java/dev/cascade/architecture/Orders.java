package dev.cascade.architecture;

import static dev.cascade.architecture.Ban.method;
import static dev.cascade.architecture.Ban.on;
import static dev.cascade.architecture.Ban.parameters;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Bans maps and sets whose iteration order differs between JVMs or depends on identity hashes.
 * Bytecode does not show which are iterated, so creating one is banned; classes that only do
 * lookups are listed as exceptions.
 */
final class Orders {
  private static final String SALTED =
      "its order is salted in every JVM; use a List, a TreeMap, or"
          + " Collections.unmodifiableMap(new LinkedHashMap<>(…))";
  private static final String HASHED =
      "its order hangs on hash codes, which may be identities; use a LinkedHashMap, a TreeMap or an"
          + " EnumMap";

  static final List<Ban> BANS =
      List.of(
          new Ban("Map.of", SALTED, on(Map.class).and(a -> isOf(a.getName(), parameters(a), 2))),
          new Ban(
              "Set.of",
              SALTED,
              on(Set.class)
                  .and(on(EnumSet.class).negate())
                  .and(a -> isOf(a.getName(), parameters(a), 1))),
          method(Map.class, "ofEntries", SALTED),
          method(Map.class, "copyOf", SALTED),
          method(Set.class, "copyOf", SALTED),
          method(Collectors.class, "toUnmodifiableSet", SALTED),
          method(Collectors.class, "toUnmodifiableMap", SALTED),
          method(Collectors.class, "toSet", HASHED + "; collect to a TreeSet or a List"),
          method(Collectors.class, "groupingByConcurrent", HASHED),
          new Ban(
              "Collectors.groupingBy without a map",
              HASHED + " as its second argument",
              on(Collectors.class)
                  .and(a -> a.getName().equals("groupingBy") && parameters(a).size() < 3)),
          new Ban(
              "Collectors.toMap without a map",
              HASHED + " as its fourth argument",
              on(Collectors.class)
                  .and(a -> a.getName().equals("toMap") && parameters(a).size() < 4)),
          made(HashMap.class, LinkedHashMap.class),
          made(HashSet.class, LinkedHashSet.class),
          made(IdentityHashMap.class, TreeMap.class),
          made(WeakHashMap.class, TreeMap.class),
          made(ConcurrentHashMap.class, TreeMap.class));

  /** Classes of main code that may make one, each with its reason. */
  static final Map<String, String> EXCEPTIONS = new TreeMap<>();

  static {
    EXCEPTIONS.put("dev.cascade.engine.copy.DeepCopy", "answers for the copy of an object");
    EXCEPTIONS.put("dev.cascade.engine.check.StateReduction", "answers whether a state is kept");
    EXCEPTIONS.put("dev.cascade.engine.host.Directory", "answers for hosts by name");
    EXCEPTIONS.put("dev.cascade.engine.Ledger", "drops are sorted when they are read");
    EXCEPTIONS.put(
        "dev.cascade.engine.Machines", "hosts are sorted when they are walked, or summed");
    EXCEPTIONS.put(
        "dev.cascade.engine.wire.ValueWriter", "answers for values that were sent before");
    EXCEPTIONS.put(
        "dev.cascade.jvm.Launcher", "the JDK's map of shutdown hooks, with seeded hashes");
    EXCEPTIONS.put("dev.cascade.jvm.classes.ClassPath", "remembers what was read");
    EXCEPTIONS.put("dev.cascade.jvm.classes.GeneratedClasses", "answers for classes by name");
    EXCEPTIONS.put("dev.cascade.jvm.classes.SharedClasses", "answers for classes by name");
    EXCEPTIONS.put("dev.cascade.jvm.classes.LoadingHooks", "remembers what was looked up");
    EXCEPTIONS.put("dev.cascade.jvm.hook.JdkClasses", "remembers what was read");
    EXCEPTIONS.put("dev.cascade.jvm.hook.NativeCallers", "remembers what was generated");
    EXCEPTIONS.put("dev.cascade.jvm.hook.MethodReferences", "answers for lambdas by name");
    EXCEPTIONS.put("dev.cascade.metrics.MetricRegistry", "answers for instruments by name");
    EXCEPTIONS.put("dev.cascade.metrics.Readings", "remembers what was looked up");
    EXCEPTIONS.put("dev.cascade.network.Network", "answers for links by their ends");
    EXCEPTIONS.put("dev.cascade.property.TickView", "remembers what was read at one tick");
    EXCEPTIONS.put("dev.cascade.engine.agent.ObjectGraph", "remembers what was visited");
    EXCEPTIONS.put(
        "dev.cascade.engine.agent.RealThreads", "answers whether a thread reaches an object");
    EXCEPTIONS.put("dev.cascade.engine.agent.SharedState", "remembers what was visited");
    EXCEPTIONS.put("dev.cascade.engine.agent.CallTable", "remembers what was looked up");
    EXCEPTIONS.put(
        "dev.cascade.engine.agent.Sentry", "answers whether a generator is a copy's own");
    EXCEPTIONS.put("dev.cascade.models.service.Server", "answers for endpoints by path");
  }

  /** Matches {@code of} calls that may have several entries; a single entry has only one order. */
  private static boolean isOf(String name, List<String> parameters, int ofOneEntry) {
    boolean isArray = !parameters.isEmpty() && parameters.get(0).startsWith("[");
    return name.equals("of") && (isArray || parameters.size() > ofOneEntry);
  }

  /** Bans a class's constructors, except those of its ordered subclass. */
  private static Ban made(Class<?> banned, Class<?> ordered) {
    return new Ban(
        "new " + banned.getSimpleName(),
        HASHED,
        on(banned)
            .and(a -> a.getName().equals("<init>"))
            .and(a -> !a.getTargetOwner().isAssignableTo(ordered)));
  }

  private Orders() {}
}

package dev.cascade.engine.agent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Notes where the nodes of one run, which share their classes, differ from separate JVMs; no API.
 * Its maps are bounded by the fields and methods of the loaded code.
 */
public final class UnisolatedNodes {
  /** The cure for each such difference. */
  public static final String ADVICE =
      "To give each node its own JVM, name the application by its class, as in PekkoNodes.of(name, nodes, Main.class), without allow or isolated: false";

  /** Equal readings of a clock by one method; a guess at what only an endless loop reaches. */
  private static final int READINGS_MAX = 10_000_000;

  private final Map<StaticField, Integer> users = new LinkedHashMap<>();
  private final Map<String, Boolean> applicationMethods = new LinkedHashMap<>();
  private final Map<String, String> differences = new TreeMap<>(); // by call and caller

  /** Returns the node whose code this thread is running. */
  static @Nullable Node current() {
    Sentry sentry = Sentry.current();
    Sentry.Emulator emulator = sentry == null ? null : sentry.emulator();
    return emulator == null ? null : emulator.unisolated();
  }

  /** Begins the record of a start, whose allowed fields and calls give no warning. */
  public Node start(List<String> allowed) {
    return new Node(allowed);
  }

  /** Returns the names of the mutable static fields that two starts have used. */
  public List<String> sharedFields() {
    List<StaticField> shared =
        users.entrySet().stream().filter(one -> one.getValue() > 1).map(Map.Entry::getKey).toList();
    shared.forEach(StaticField::inspect);
    return shared.stream().filter(StaticField::isMutable).map(StaticField::name).sorted().toList();
  }

  /** Returns a warning for each place whose call may have another result in a real JVM. */
  public List<String> differences() {
    return List.copyOf(differences.values());
  }

  /** Returns the warning about the shared fields of some runs. */
  public static String sharing(List<String> fields) {
    return "Nodes share mutable static fields, which also outlive crashes, so the result may be false: %s. %s"
        .formatted(String.join(", ", fields), cure(fields.get(0)));
  }

  private static String cure(String name) {
    return "%s. If it cannot affect the result, use PekkoNodes.allowing(\"%s\"), or the key allow."
        .formatted(ADVICE, name);
  }

  /** The last value that one place has read from a clock. */
  private record Reading(long value, int times) {}

  /** One start of a node. */
  public final class Node {
    private final List<String> allowed;
    private final Map<StaticField, Long> uses = new LinkedHashMap<>();
    private final Map<RedirectedCall, Reading> readings =
        new WeakHashMap<>(); // method references come and go

    private Node(List<String> allowed) {
      this.allowed = allowed;
    }

    /** Inspects the value ever more seldom, so that a busy field is not slowed. */
    void use(StaticField field, boolean isAssigned) {
      long count = uses.merge(field, 1L, Long::sum);
      if (count == 1 && !allowed.contains(field.name())) {
        users.merge(field, 1, Integer::sum);
      }
      if (isAssigned) {
        field.assigned();
      }
      if (Long.bitCount(count) == 1 || !field.isInspected()) {
        field.inspect();
      }
    }

    void readClock(RedirectedCall call, long value) {
      if (Origins.isFramework(call.caller())) {
        return;
      }
      Reading last = readings.get(call);
      int times = last != null && last.value() == value ? last.times() + 1 : 1;
      readings.put(call, new Reading(value, times));
      if (times >= READINGS_MAX) {
        throw Objects.requireNonNull(Sentry.current())
            .refuse(
                "A loop waits for the clock%s, which does not advance while a thread runs. Maybe sleep? %s."
                    .formatted(Sentry.place(), ADVICE));
      } else if (times == 2 && call.name().equals("nanoTime") && isApplication(call.caller())) {
        differs(
            "System.nanoTime", call.caller(), "gives the same value twice, as code takes no time");
      }
    }

    /** Whether a method is the application's, and no library's. */
    public boolean isApplication(String method) {
      return applicationMethods.computeIfAbsent(
          method,
          any -> {
            Class<?> type =
                Origins.find(
                    method.substring(0, method.lastIndexOf('.')),
                    Thread.currentThread().getContextClassLoader());
            return type != null && ApplicationCode.contains(type);
          });
    }

    /** Warns of the running call; the subject begins the sentence, and is the name to allow. */
    public void differs(String subject, String caller, String how) {
      if (!allowed.contains(subject) && !allowed.contains(caller)) {
        differences.computeIfAbsent(
            subject + " " + caller,
            any -> "%s%s %s. %s".formatted(subject, Sentry.place(), how, cure(subject)));
      }
    }
  }
}

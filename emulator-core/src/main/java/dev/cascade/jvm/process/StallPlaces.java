package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.engine.dump.ReachedPlace;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Vector;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.agrona.collections.Object2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The places at which a process's threads synchronize: it notes who reaches them, and holds a
 * thread where a stall waits. Only a program that may be stalled calls these hooks. The lists are
 * bounded by its code.
 */
@SuppressWarnings("ReferenceEquality")
public final class StallPlaces {
  /**
   * Changes of the visitor that make a place shared; one may be from the start to a lone worker.
   */
  private static final int SHARED_SWITCHES = 2;

  /** Callers of a stalled thread that its description names: about three lines. */
  private static final int CALLERS_MAX = 6;

  /** The parts of a package's name that tell libraries apart, as in org.apache.commons. */
  private static final Pattern GROUP = Pattern.compile("([^.]+\\.){0,3}");

  private static final List<Class<?>> CONCURRENT =
      List.of(
          ConcurrentMap.class,
          BlockingQueue.class,
          Hashtable.class,
          Vector.class,
          Internals.type("java/util/Collections$SynchronizedCollection"),
          Internals.type("java/util/Collections$SynchronizedMap"));

  private final GuestJvm jvm;
  private final ProgramFaults faults;
  private final Predicate<String> isOwn;
  private final Object2ObjectHashMap<String, Place> byName = new Object2ObjectHashMap<>();
  private final Object2ObjectHashMap<String, Owner> owners = new Object2ObjectHashMap<>();
  private final List<Place> reached = new ArrayList<>();
  private final List<Held> held = new ArrayList<>();

  private static class Visitors {
    private @Nullable GuestThread last;
    private int switches;

    void add(GuestThread thread) {
      if (thread != last) {
        switches += last == null || switches == SHARED_SWITCHES ? 0 : 1;
        last = thread;
      }
    }

    boolean areSeveral() {
      return switches == SHARED_SWITCHES;
    }
  }

  /** A top-level class, with those nested in it. */
  private record Owner(String group, boolean isOwn, Visitors visitors) {}

  static final class Place {
    private final String name;
    private final String method;
    private final Owner owner;
    private final Visitors visitors = new Visitors();
    private @Nullable Class<?> receiver;
    private boolean isReceiverConcurrent;
    private boolean isListed;
    private boolean isAimedAt;
    private int aimedAsOf;
    private long lastNanos;

    private Place(String name, String method, Owner owner) {
      this.name = name;
      this.method = method;
      this.owner = owner;
    }

    /** Returns 3 for the same place, 2 for method, 1 for class, 0 for library; else -1. */
    private int closenessTo(Place other) {
      if (owner == other.owner) {
        return this == other ? 3 : method.equals(other.method) ? 2 : 1;
      }
      return owner.group.equals(other.owner.group) ? 0 : -1;
    }
  }

  /** A stalled thread, and how close another one has come meanwhile. */
  private static final class Held {
    private final Place place;
    private final ProgramFaults.Hit hit;
    private final String words;
    private int closeness = -1;

    Held(Place place, ProgramFaults.Hit hit, String words) {
      this.place = place;
      this.hit = hit;
      this.words = words;
    }
  }

  /**
   * Begins without places.
   *
   * @param isOwn tells the names of the user's classes
   */
  StallPlaces(GuestJvm jvm, Predicate<String> isOwn) {
    this.jvm = jvm;
    this.faults = ((LowLevel) jvm.env()).programFaults();
    this.isOwn = isOwn;
  }

  /** Those that threads have reached, in that order. */
  public List<ReachedPlace> reached() {
    return reached.stream()
        .map(
            one ->
                new ReachedPlace(
                    one.name,
                    one.owner.group,
                    one.owner.isOwn,
                    one.visitors.areSeveral(),
                    one.owner.visitors.areSeveral(),
                    one.lastNanos))
        .toList();
  }

  /** Takes a name such as {@code com.acme.Shop.sell:42/put}. */
  @Hook(at = ENTRY)
  public static void reachPlace(String name) {
    GuestThread thread = GuestThread.current();
    StallPlaces places = thread.jvm().stallPlaces();
    if (places != null) {
      places.visit(thread, places.named(name), true);
    }
  }

  /** The same for a call of an interface that plain collections have too. */
  @Hook(at = ENTRY)
  public static void reachCollection(@Nullable Object receiver, String name) {
    if (receiver == null
        || receiver instanceof ArrayList
        || receiver instanceof HashMap
        || receiver instanceof HashSet) {
      return;
    }
    GuestThread thread = GuestThread.current();
    StallPlaces places = thread.jvm().stallPlaces();
    if (places != null) {
      Place place = places.named(name);
      if (place.receiver != receiver.getClass()) {
        place.receiver = receiver.getClass();
        place.isReceiverConcurrent = isConcurrent(receiver);
      }
      if (place.isReceiverConcurrent) {
        places.visit(thread, place, true);
      }
    }
  }

  /** The same for input or output, which is listed only once it has led to a system call. */
  @Hook(at = ENTRY)
  public static void reachInputOrOutput(String name) {
    GuestThread thread = GuestThread.current();
    StallPlaces places = thread.jvm().stallPlaces();
    if (places != null) {
      Place place = places.named(name);
      places.visit(thread, place, false);
      thread.lastInputOrOutput = place.isListed ? null : place;
    }
  }

  /** Offers a place to the search. */
  void list(Place place) {
    if (!place.isListed) {
      place.isListed = true;
      reached.add(place);
    }
  }

  private static boolean isConcurrent(Object receiver) {
    for (int i = 0; i < CONCURRENT.size(); i++) {
      if (CONCURRENT.get(i).isInstance(receiver)) {
        return true;
      }
    }
    for (Class<?> type = receiver.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().startsWith("java.util.concurrent.")) {
        return true;
      }
    }
    return false;
  }

  private Place named(String name) {
    Place place = byName.get(name);
    return place != null ? place : Outside.get(() -> create(name));
  }

  private Place create(String name) {
    String method = name.substring(0, name.lastIndexOf(':'));
    String type = method.substring(0, method.lastIndexOf('.'));
    int nested = type.indexOf('$', type.lastIndexOf('.') + 2);
    Owner owner =
        owners.computeIfAbsent(
            nested < 0 ? type : type.substring(0, nested),
            any ->
                new Owner(
                    GROUP.matcher(type).results().findFirst().orElseThrow().group(),
                    isOwn.test(type),
                    new Visitors()));
    Place place = new Place(name, method, owner);
    byName.put(name, place);
    return place;
  }

  private void visit(GuestThread thread, Place place, boolean isCertain) {
    thread.lastInputOrOutput = null;
    if (!thread.held.allowsStall() || jvm.isDead()) {
      return;
    }
    place.lastNanos = jvm.nowNanos();
    place.visitors.add(thread);
    if (isCertain && !place.isListed) {
      list(place);
      Outside.run(() -> ((LowLevel) jvm.env()).reachedPlace(place.name, place.owner.isOwn));
    }
    if (place.isListed) {
      place.owner.visitors.add(thread);
    }
    if (place.aimedAsOf != faults.changes()) {
      place.aimedAsOf = faults.changes();
      place.isAimedAt = Outside.get(() -> faults.isAimedAt(host(), place.name));
    }
    if (place.isAimedAt && jvm.nowNanos() >= thread.sparedUntilNanos) {
      stall(thread, place);
    }
    for (int i = 0; i < held.size(); i++) {
      pass(thread, place, held.get(i));
    }
  }

  private void stall(GuestThread thread, Place place) {
    ProgramFaults.Hit hit =
        Outside.get(() -> faults.atPlace(host(), place.name, () -> !isLoadingClass(thread)));
    if (hit == null) {
      return;
    }
    Held one =
        Outside.get(
            () ->
                new Held(
                    place,
                    hit,
                    "stall of the thread \"%s\" of %s at %s%s"
                        .formatted(
                            thread.name(),
                            host(),
                            wordsOf(place, thread),
                            place.owner.isOwn ? "" : callersOf(thread))));
    hit.describe(one.words);
    held.add(one);
    long untilNanos = hit.timeNanos() + hit.lengthNanos();
    while (jvm.nowNanos() < untilNanos) {
      thread.await(untilNanos, Thread.State.RUNNABLE);
    }
    held.remove(one);
    thread.sparedUntilNanos = jvm.nowNanos() + hit.lengthNanos();
  }

  /** The real JVM may hold the loader's lock meanwhile, at which others would block unseen. */
  private static boolean isLoadingClass(GuestThread thread) {
    return thread.stack().stream()
        .map(StackTraceElement::getMethodName)
        .anyMatch(name -> name.equals("loadClass") || name.equals("findClass"));
  }

  private static void pass(GuestThread thread, Place place, Held other) {
    int closeness = place.closenessTo(other.place);
    if (closeness > other.closeness && place.isListed) {
      other.closeness = closeness;
      Outside.run(
          () ->
              other.hit.describe(
                  "%s; meanwhile \"%s\" passed %s"
                      .formatted(
                          other.words,
                          thread.name(),
                          place == other.place ? "there" : wordsOf(place, thread))));
    }
  }

  /** As in {@code put in Shop.sell(Shop.java:42)}, for a thread that is there now. */
  private static String wordsOf(Place place, GuestThread thread) {
    String call = place.name.substring(place.name.lastIndexOf('/') + 1);
    return thread.stack().stream()
        .findFirst()
        .map(frame -> call + " in " + Stacks.words(frame))
        .orElse(place.name);
  }

  /** A library's race is often in a caller of the place. Names one frame of each class. */
  private String callersOf(GuestThread thread) {
    Map<String, String> byClass = new LinkedHashMap<>();
    for (StackTraceElement frame : thread.stack()) {
      String type = frame.getClassName();
      if (frame.getModuleName() == null && byClass.size() <= CALLERS_MAX) {
        byClass.putIfAbsent(
            type,
            "%s.%s:%d"
                .formatted(
                    type.substring(type.lastIndexOf('.') + 1),
                    frame.getMethodName(),
                    frame.getLineNumber()));
      }
      if (frame.getMethodName().equals("<clinit>") || isOwn.test(type)) {
        break;
      }
    }
    return byClass.size() < 2
        ? ""
        : byClass.values().stream().skip(1).collect(Collectors.joining(", ", ", called by ", ""));
  }

  private String host() {
    return jvm.env().host().name();
  }
}

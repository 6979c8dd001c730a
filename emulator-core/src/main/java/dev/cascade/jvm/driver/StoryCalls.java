package dev.cascade.jvm.driver;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.StoreLogin;
import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.Readings;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.RunningStory.Phase;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.engine.story.Table;
import dev.cascade.engine.story.Wait;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The verbs of {@link RunningStory} for a JVM program, whose thread does the waiting. The program
 * sees this very class, so it takes only types of the JDK, and an attempt as an object. No API.
 */
public final class StoryCalls {
  /** It changes the minutes and seconds of each time, and the rounds of periodic jobs. */
  private static final Duration SHIFT = Duration.ofMillis(67_321);

  private StoryCalls() {}

  /**
   * Begins the story. Its thread is a driver's, whose exceptions fail the run.
   *
   * @return whether the method must run
   */
  public static boolean begin(String planText) {
    var unused = DriverCalls.ofCaller();
    StoryPlan plan = Outside.get(() -> StoryPlan.parse(planText));
    tell(story -> story.begin(plan));
    if (plan.mode() == StoryPlan.Mode.IDLE) {
      sleep(plan.rest());
      return false;
    } else if (plan.isOfFirstStart()) {
      settle(null);
    } else if (plan.mode() == StoryPlan.Mode.VARIED) {
      tell(story -> story.allow(SHIFT));
      sleep(SHIFT);
    }
    return true;
  }

  /** Whether the story compares its end states. */
  public static boolean readsStates() {
    return ask(story -> story.plan().has(StoryPlan.Extra.READS_STATES));
  }

  /** Whether it has read the stores from before its first attempt. */
  public static boolean hasReadStart() {
    return ask(story -> story.readings().before().isPresent());
  }

  /** Notes the time of the first reading, and returns true, if another run has made that. */
  public static boolean skipsStart() {
    boolean isKnown = ask(story -> story.plan().has(StoryPlan.Extra.KNOWS_START));
    if (isKnown) {
      beginReading();
      endReading();
    }
    return isKnown;
  }

  public static boolean skipsIds() {
    return ask(story -> story.plan().mode() == StoryPlan.Mode.VARIED);
  }

  public static boolean sendsLater() {
    return ask(story -> story.plan().has(StoryPlan.Extra.SENDS_LATER));
  }

  /** Returns whether a failed attempt must be sent again, once its system is back. */
  public static boolean awaitResend() {
    boolean resends = ask(story -> story.plan().has(StoryPlan.Extra.RESENDS));
    if (resends) {
      await(RunningStory::untilBack);
    }
    return resends;
  }

  public static Object beginLater(boolean isRepeat) {
    return ask(story -> story.beginLater(isRepeat));
  }

  /** Gives the later request and its work the time of a settling. */
  public static void awaitLater() {
    sleep(ask(story -> story.plan().rest()));
  }

  public static Map<String, List<String>> hostsByEntry() {
    return ask(RunningStory::hostsByEntry);
  }

  /** Takes the name of a {@link StoreLogin.Kind}. Returns the port, the user and the password. */
  public static List<String> loginAt(String host, String entry, String kind) {
    return ask(
        story -> {
          StoreLogin login = story.loginAt(host, entry, StoreLogin.Kind.valueOf(kind));
          return List.of(Integer.toString(login.port()), login.user(), login.password());
        });
  }

  public static void beginReading() {
    tell(story -> story.readings().begin());
  }

  /** Takes the parts of a {@link Table}; an owner is a table and a column. */
  public static void found(
      String store,
      String unit,
      String name,
      List<String> columns,
      List<String> times,
      Map<String, List<String>> owners,
      List<List<@Nullable String>> rows) {
    note(
        reading -> {
          Map<String, Table.Owner> typed = new TreeMap<>();
          owners.forEach((key, of) -> typed.put(key, new Table.Owner(of.get(0), of.get(1))));
          Table.Unit kind = Table.Unit.valueOf(unit.toUpperCase(Locale.ROOT));
          reading
              .tables()
              .add(new Table(new Table.Head(store, kind, name, columns, times, typed), rows));
        });
  }

  public static void hasRead(String store) {
    note(reading -> reading.stores().add(store));
  }

  public static void cannotRead(String store, String reason) {
    note(reading -> reading.problems().putIfAbsent(store, reason));
  }

  private static void note(Consumer<Readings.Reading> change) {
    tell(story -> story.readings().open().ifPresent(change));
  }

  public static void endReading() {
    tell(story -> story.readings().end());
  }

  public static Object beginAttempt(boolean expectsRefusal) {
    return ask(
        story ->
            story.beginAttempt(
                expectsRefusal ? Attempt.Kind.REFUSED : Attempt.Kind.PLAIN, Phase.ACTING));
  }

  /** Whether the second of two attempts at once leads in this run. */
  public static boolean isSwapped() {
    return ask(story -> story.plan().mode() == StoryPlan.Mode.SWAPPED);
  }

  public static Object beginOneOfTwo(boolean isLeader) {
    boolean isSecond = isLeader == isSwapped();
    return ask(
        story ->
            story.beginAttempt(
                isSecond ? Attempt.Kind.SECOND : Attempt.Kind.PLAIN,
                isLeader ? Phase.LEADING : Phase.FOLLOWING));
  }

  /** Takes null if its client has seen no failure, and returns whether it is confirmed. */
  public static boolean endAttempt(Object attempt, @Nullable String failure) {
    tell(story -> story.endAttempt((Attempt) attempt, failure));
    return ((Attempt) attempt).failure().isEmpty();
  }

  /** Returns whether a failed attempt must be made again, once the time for that has come. */
  public static boolean awaitRepeat(Object failed) {
    Optional<Wait> wait = ask(story -> story.repeat((Attempt) failed));
    if (wait.isPresent()) {
      await(any -> wait.get());
    }
    return wait.isPresent();
  }

  public static void noteStatus(Object attempt, int returned) {
    ((Attempt) attempt).returned(returned);
  }

  /** See {@link RunningStory#leaveToBytes}. */
  public static void leaveToBytes(Object attempt) {
    tell(story -> story.leaveToBytes((Attempt) attempt));
  }

  /** Whether the attempt has read a response whose status the engine knows. */
  public static boolean hasStatus(Object attempt) {
    return ((Attempt) attempt).status() != 0;
  }

  /** See {@link RunningStory#excuses}. */
  public static boolean excuses(Object attempt, String assertion) {
    return ask(story -> story.excuses((Attempt) attempt, assertion));
  }

  public static void noteAssertion(Object attempt) {
    ((Attempt) attempt).failsAssertion();
  }

  public static void attemptIdleRound() {
    tell(RunningStory::attemptIdleRound);
  }

  public static void awaitHold(Object leader, Duration lead) {
    await(story -> story.untilHeld((Attempt) leader, lead));
  }

  public static void release() {
    await(RunningStory::release);
  }

  public static void kill(String name) {
    await(story -> story.kill(name));
  }

  public static void pause(String name, Duration time) {
    await(story -> story.pause(name, time));
  }

  public static void partition(String one, String other) {
    await(story -> story.partition(one, other));
  }

  public static void heal() {
    await(RunningStory::heal);
  }

  /**
   * Takes null for the default time. The story's clients learn of the connections that a power cut
   * has ended.
   */
  public static void settle(@Nullable Duration rest) {
    AtomicBoolean mustProbe = new AtomicBoolean();
    Wait wait =
        ask(
            story ->
                story.settle(rest == null ? RunningStory.REST : rest, () -> mustProbe.set(true)));
    for (boolean isOver = false; !isOver; ) {
      isOver = poll(wait);
      if (mustProbe.getAndSet(false)) {
        GuestThread thread = GuestThread.current();
        thread.systemRun(thread.jvm().part(ProcessSockets.class)::probeConnections);
      }
    }
  }

  /** Returns when the method is overdue, with the words for that. */
  public static String awaitDeadline() {
    await(story -> new Wait(Duration.ofSeconds(5), story::isOverdue));
    return "The story has not ended in %d minutes, apart from its settling."
        .formatted(RunningStory.PATIENCE.toMinutes());
  }

  public static void skip(String reason) {
    tell(story -> story.skip(reason));
  }

  public static void endMethod() {
    await(RunningStory::endMethod);
  }

  public static void endRun() {
    tell(RunningStory::end);
  }

  public static void sleep(Duration time) {
    try {
      TimeUnit.MILLISECONDS.sleep(time.toMillis()); // only the JDK and programs have hooks
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException("The story's thread was interrupted.", interrupted);
    }
  }

  private static void await(Function<RunningStory, Wait> verb) {
    Wait wait = ask(verb);
    for (boolean isOver = false; !isOver; ) {
      isOver = poll(wait);
    }
  }

  private static boolean poll(Wait wait) {
    sleep(wait.period());
    return Outside.get(wait.isOver()::getAsBoolean);
  }

  private static void tell(Consumer<RunningStory> change) {
    LowLevel env = (LowLevel) GuestJvm.current().env();
    Outside.run(() -> change.accept(env.story()));
  }

  private static <T> T ask(Function<RunningStory, T> question) {
    LowLevel env = (LowLevel) GuestJvm.current().env();
    return Outside.get(() -> question.apply(env.story()));
  }
}

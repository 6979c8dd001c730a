package dev.cascade.engine.agent;

import static java.lang.invoke.MethodHandles.publicLookup;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.time.Clock;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Redirects the JDK's clocks and random numbers to the {@link Sentry.Emulator} of the turn. */
final class ClockAndChance {
  /** The first that matches a call answers it. */
  static final List<Redirect> ALL =
      List.of(
          Redirect.of("java.lang.System", "nanoTime", (call, all) -> emulator().nanoTime()),
          Redirect.of("java.lang.System", "currentTimeMillis", (call, all) -> millis()),
          Redirect.of("java.time.[\\w.]+", "now\\(Ljava/time/Clock", ClockAndChance::withClock),
          Redirect.of("java.time.[\\w.]+", "now\\(", ClockAndChance::now),
          Redirect.of(
              "java.time.(Clock|InstantSource)", "instant|millis", ClockAndChance::withClock),
          Redirect.of("java.util.Date", "<init>\\(\\)", (call, all) -> Date.from(emulator().now())),
          Redirect.of(
              "java.util.GregorianCalendar",
              "<init>\\(\\)",
              (call, all) -> setToNow(new GregorianCalendar(0, 0, 1))),
          Redirect.of(
              "java.util.GregorianCalendar",
              "<init>\\(L",
              (call, all) -> setToNow(call.proceed(all))),
          Redirect.of(
              "java.util.Calendar",
              "getInstance",
              (call, all) -> setToNow(call.instead(ClockAndChance::ofCalendar, all))),
          Redirect.of(
              "java.lang.(Strict)?Math", "random", drawing((call, all) -> random().nextDouble())),
          Redirect.of("java.util.UUID", "randomUUID", drawing((call, all) -> uuid())),
          Redirect.of("java.util.Collections", "shuffle", drawing(ClockAndChance::shuffle)),
          Redirect.of(RealCall.GENERATORS, "next[A-Z]|ints|longs|doubles", ClockAndChance::draw));

  private ClockAndChance() {}

  static Sentry.Emulator emulator() {
    return Objects.requireNonNull(sentry().emulator());
  }

  private static Sentry sentry() {
    return Objects.requireNonNull(Sentry.current());
  }

  private static long millis() {
    return emulator().now().toEpochMilli();
  }

  private static Object withClock(RedirectedCall call, Object[] all) throws Throwable {
    if (all[0] instanceof Clock clock && Clock.system(clock.getZone()).equals(clock)) {
      all[0] = Clock.fixed(emulator().now(), clock.getZone());
    } else if (InstantSource.system().equals(all[0])) {
      all[0] = InstantSource.fixed(emulator().now());
    }
    return call.proceed(all);
  }

  private static Object now(RedirectedCall call, Object[] all) throws Throwable {
    Clock clock =
        Clock.fixed(emulator().now(), all.length == 0 ? ZoneId.systemDefault() : (ZoneId) all[0]);
    return call.instead(
        (name, type) ->
            publicLookup()
                .findStatic(
                    type.returnType(), name, MethodType.methodType(type.returnType(), Clock.class)),
        new Object[] {clock});
  }

  private static MethodHandle ofCalendar(String name, MethodType type)
      throws ReflectiveOperationException {
    return publicLookup().findStatic(Calendar.class, name, type);
  }

  private static Object setToNow(Object calendar) {
    ((Calendar) calendar).setTimeInMillis(millis());
    return calendar;
  }

  private static Random random() {
    return emulator().random();
  }

  private static Redirect.Answer drawing(Redirect.Answer answer) {
    return (call, all) -> isForStaticField(call) ? call.proceed(all) : answer.to(call, all);
  }

  /** Only the first run would make such a draw, and shift all later ones. Pekko makes none. */
  private static boolean isForStaticField(RedirectedCall call) {
    return !call.caller().startsWith("org.apache.pekko.") && Sentry.isInitializingClass();
  }

  /** With the version and variant of RFC 9562, section 5.4. */
  private static UUID uuid() {
    return new UUID(
        (random().nextLong() & ~0xF000L) | 0x4000L, (random().nextLong() >>> 2) | Long.MIN_VALUE);
  }

  private static @Nullable Object shuffle(RedirectedCall call, Object[] all) throws Throwable {
    if (all.length == 2 && !RealCall.isForeign(sentry(), all[1])) {
      return call.proceed(all);
    }
    Collections.shuffle((List<?>) all[0], random());
    return null;
  }

  private static Object draw(RedirectedCall call, Object[] all) throws Throwable {
    if (!RealCall.isForeign(sentry(), all[0]) || isForStaticField(call)) {
      return call.proceed(all);
    }
    all[0] = random();
    return call.instead(
        (name, type) ->
            publicLookup().findVirtual(Random.class, name, type.dropParameterTypes(0, 1)),
        all);
  }
}

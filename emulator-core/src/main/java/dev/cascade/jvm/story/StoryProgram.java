package dev.cascade.jvm.story;

import dev.cascade.jvm.driver.StoryCalls;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a test's method, with its fields and the methods before and after it. */
public final class StoryProgram {
  /** The time between the programs' readiness and the method, for what is left of their start. */
  private static final Duration WARM_UP = Duration.ofSeconds(10);

  /** The time in which a program may still collect an error from a future. */
  private static final Duration GRACE = Duration.ofMillis(1100);

  /** No name in a class file has it, while one from Kotlin may have spaces. */
  private static final String SEPARATOR = ";";

  private final List<Object> instances = new ArrayList<>();
  private final AttemptCode attempts;

  private StoryProgram(Duration lead) {
    attempts = new AttemptCode(lead);
  }

  /**
   * Returns the arguments of {@link #main} that follow the text of the run's plan.
   *
   * @param lead see {@link AttemptCode}
   * @param classes the test's class, after those in which it is nested
   * @param methods each with the index of its class: those before the test, and last the test
   */
  public static List<String> arguments(
      Duration lead, List<Class<?>> classes, List<Call> methods, List<Call> after) {
    return List.of(
        classes.stream().map(Class::getName).collect(Collectors.joining(SEPARATOR)),
        methods.stream().map(Call::text).collect(Collectors.joining(SEPARATOR)),
        after.stream().map(Call::text).collect(Collectors.joining(SEPARATOR)),
        lead.toString());
  }

  /** A method, and the index of the class on whose instance it is called. */
  public record Call(int instance, Method method) {
    private String text() {
      return Stream.concat(
              Stream.of("" + instance, method.getDeclaringClass().getName(), method.getName()),
              Stream.of(method.getParameterTypes()).map(Class::getName))
          .collect(Collectors.joining("/"));
    }

    private static Call of(String text) throws ReflectiveOperationException {
      String[] parts = text.split("/", -1);
      Class<?>[] parameters =
          parts.length == 3 ? new Class<?>[0] : new Class<?>[] {Class.forName(parts[3])};
      return new Call(
          Integer.parseInt(parts[0]),
          Class.forName(parts[1]).getDeclaredMethod(parts[2], parameters));
    }
  }

  public static void main(String[] arguments) throws Throwable {
    StoryCalls.sleep(WARM_UP);
    if (StoryCalls.begin(arguments[0])) {
      new StoryProgram(Duration.parse(arguments[4]))
          .run(wordsOf(arguments[1]), wordsOf(arguments[2]), wordsOf(arguments[3]));
    }
    StoryCalls.endRun();
  }

  private static List<String> wordsOf(String argument) {
    return argument.isEmpty() ? List.of() : List.of(argument.split(SEPARATOR, -1));
  }

  /** The first failure is thrown last, as late work may show that it came too early. */
  private void run(List<String> classes, List<String> methods, List<String> after)
      throws Throwable {
    startWatchdog();
    attempts.afterSettling();
    List<Throwable> failures = new ArrayList<>();
    for (String name : classes) {
      create(initialized(name));
    }
    for (String method : methods) {
      if (failures.isEmpty()) {
        call(Call.of(method)).ifPresent(failures::add);
      }
    }
    boolean hasSentLater = attempts.sendLater();
    for (String method : after) {
      call(Call.of(method)).ifPresent(failures::add);
    }
    if (!hasSentLater) {
      StoryCalls.endMethod();
    }
    for (Throwable failure : failures) {
      if (!isAssumption(failure)) {
        throw failure;
      }
      StoryCalls.skip(String.valueOf(failure.getMessage()));
    }
    StoryCalls.sleep(GRACE);
  }

  /** Fails the run with the method's stack if that does not end. */
  private static void startWatchdog() {
    Thread main = Thread.currentThread();
    Thread watchdog =
        new Thread(
            () -> {
              AssertionError endless = new AssertionError(StoryCalls.awaitDeadline());
              endless.setStackTrace(main.getStackTrace());
              throw endless;
            },
            "watchdog");
    watchdog.setDaemon(true);
    watchdog.start();
  }

  private static boolean isAssumption(Throwable thrown) {
    return Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
        .anyMatch(type -> type.getName().equals("org.opentest4j.TestAbortedException"));
  }

  private static Class<?> initialized(String name) throws ClassNotFoundException {
    try {
      return Class.forName(name);
    } catch (ExceptionInInitializerError failed) {
      throw new IllegalStateException(
          "The static fields of %s are also initialized inside the emulation, where that fails: %s. Maybe move them into the method that returns the system?"
              .formatted(name, failed.getCause()),
          failed.getCause());
    }
  }

  private void create(Class<?> type) throws Throwable {
    try {
      instances.add(
          instances.isEmpty()
              ? opened(type.getDeclaredConstructor()).newInstance()
              : opened(type.getDeclaredConstructor(type.getEnclosingClass()))
                  .newInstance(instances.get(instances.size() - 1)));
    } catch (InvocationTargetException failed) {
      throw failed.getTargetException();
    }
  }

  private Optional<Throwable> call(Call call) throws ReflectiveOperationException {
    List<Object> arguments = new ArrayList<>();
    for (Class<?> story : call.method.getParameterTypes()) {
      arguments.add(opened(story.getDeclaredConstructor(AttemptCode.class)).newInstance(attempts));
    }
    try {
      opened(call.method).invoke(instances.get(call.instance), arguments.toArray());
      return Optional.empty();
    } catch (InvocationTargetException failed) {
      return Optional.of(failed.getTargetException());
    }
  }

  private static <T extends AccessibleObject> T opened(T member) {
    member.setAccessible(true);
    return member;
  }
}

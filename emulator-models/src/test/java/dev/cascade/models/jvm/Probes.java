package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.RunFailure;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs small programs really and emulated. A probe is a public static method without parameters,
 * whose result or exception is printed. A real run shares this JVM, and the machine may be busy.
 */
final class Probes {
  private static final String RESULT = "result: ";

  private Probes() {}

  /** Takes the class and the name of a probe. */
  static final class Main {
    public static void main(String[] arguments) throws Exception {
      System.out.println(RESULT + resultOf(Class.forName(arguments[0]), arguments[1]));
      System.exit(0);
    }

    static String resultOf(Class<?> type, String probe) throws ReflectiveOperationException {
      Method method = type.getMethod(probe);
      method.setAccessible(true);
      try {
        return String.valueOf(method.invoke(null)).replace('\n', ' ');
      } catch (InvocationTargetException thrown) {
        thrown.getCause().printStackTrace();
        return "thrown " + thrown.getCause();
      }
    }
  }

  static Stream<String> namesIn(Class<?> type) {
    return Stream.of(type.getMethods())
        .filter(one -> Modifier.isStatic(one.getModifiers()) && one.getParameterCount() == 0)
        .map(Method::getName)
        .filter(name -> name.matches(System.getProperty("cascade.probe", ".*")))
        .sorted();
  }

  static JvmProgram program(String name, int hosts, Class<?> type, String probe) {
    return JvmProgram.of(name, hosts).main(Main.class, type.getName(), probe);
  }

  static RunResult run(JvmProgram... programs) {
    ScenarioBuilder scenario = Scenario.named("probe").duration(Duration.ofSeconds(60));
    for (JvmProgram program : programs) {
      scenario = scenario.entry(program.entry());
    }
    try (Emulation emulation = Emulation.of(scenario)) {
      return emulation.run();
    }
  }

  /** The printed results of a program's hosts, in the order of time. */
  static List<String> results(JvmProgram program) {
    List<String> lines = Collections.synchronizedList(new ArrayList<>());
    RunFailure failure = run(program.logging(lines::add)).end().failure();
    if (failure != null) {
      throw new AssertionError(
          failure.message() + "\n" + String.join("\n", lines), failure.cause());
    }
    lines.stream().filter(line -> !line.contains(RESULT)).forEach(System.out::println);
    return lines.stream()
        .filter(line -> line.contains(RESULT))
        .map(line -> line.split(RESULT, 2)[1])
        .toList();
  }

  /** Two processes with fresh classes, and two with shared ones, must give the real result. */
  static void assertAgreesWithReality(Class<?> type, String probe)
      throws ReflectiveOperationException {
    String real = Main.resultOf(type, probe);
    assertThat(real).doesNotStartWith("thrown");
    assertGives(type, probe, real);
  }

  static void assertGives(Class<?> type, String probe, String result) {
    for (JvmConfig.Classes classes : JvmConfig.Classes.values()) {
      assertThat(results(program("app", 2, type, probe).classes(classes)))
          .as("-Dcascade.probe=%s, with %s classes", probe, classes)
          .containsExactly(result, result);
    }
  }

  /** The message with which a probe fails its run. */
  static String failureOf(Class<?> type, String probe) {
    RunFailure failure = run(program("app", 1, type, probe)).end().failure();
    assertThat(failure).as("the failure of %s", probe).isNotNull();
    return failure.message();
  }
}

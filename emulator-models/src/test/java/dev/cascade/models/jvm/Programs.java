package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;

/** Scenarios of small programs, each a static method without parameters. */
final class Programs {
  private Programs() {}

  /** Unlike a probe's main, it neither catches nor exits. */
  static final class Main {
    public static void main(String[] arguments) throws Throwable {
      try {
        Class.forName(arguments[0]).getDeclaredMethod(arguments[1]).invoke(null);
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    }
  }

  static JvmProgram of(int hosts, Class<?> type, String method) {
    return JvmProgram.of("app", hosts)
        .main(Main.class, type.getName(), method)
        .restartAfter(Duration.ofSeconds(1))
        .readyAfter(Duration.ofSeconds(1))
        .grace(Duration.ofSeconds(2));
  }

  /** A minute of a program, with steps in YAML. */
  static Emulation emulation(JvmProgram program, String... steps) {
    Emulation plain =
        Emulation.of(
            Scenario.named("programs").duration(Duration.ofSeconds(60)).entry(program.entry()));
    return steps.length == 0 ? plain : plain.with(DrawnSteps.adding(List.of(steps)));
  }

  /** The log of a run that must not fail, without times. */
  static List<String> log(JvmProgram program, String... steps) {
    RunResult run = emulation(program, steps).run();
    assertThat(run.end().failure()).isNull();
    return run.recording().log().stream().map(line -> line.split("s ", 2)[1]).toList();
  }

  /** The message with which some code fails, in one line. */
  static String failureOf(Runnable code) {
    return org.junit.jupiter.api.Assertions.assertThrows(AssertionError.class, code::run)
        .getMessage()
        .replaceAll("\\s+", " ");
  }
}

package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.ClockOffset;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start, the clocks and the end of a process. */
@OnLinux
class JdkProcessScenarioTest {
  static final class Ending {
    public static void main(String[] arguments) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("result: hook")));
      ConcurrencyProbes.go(
          () -> {
            Thread.sleep(1000);
            System.out.println("result: worker");
          });
      switch (arguments[0]) {
        case "exit" -> System.exit(0);
        case "halt" -> Runtime.getRuntime().halt(0);
        default -> System.out.println("result: main");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"exit, hook", "return, main worker hook", "halt, ''"})
  void shutdownHooksRunUnlessItHalts(String way, String printed) {
    assertThat(String.join(" ", Probes.results(JvmProgram.of("app", 1).main(Ending.class, way))))
        .isEqualTo(printed);
  }

  static final class Readings {
    private Readings() {}

    public static Object clocks() throws InterruptedException {
      long nanos = System.nanoTime();
      Instant start = Instant.now();
      Thread.sleep(10_100);
      RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
      return List.of(
          Duration.between(start, Instant.now()).toSeconds(),
          (System.currentTimeMillis() - runtime.getStartTime()) / 1000,
          (System.nanoTime() - nanos) / 1_000_000_000,
          runtime.getUptime() / 1000);
    }

    public static Object runtimeName() {
      return ManagementFactory.getRuntimeMXBean().getName();
    }

    public static Object settings() {
      return List.of(
          Locale.getDefault(),
          Charset.defaultCharset(),
          ZoneId.systemDefault(),
          new SecureRandom().getAlgorithm(),
          ManagementFactory.getRuntimeMXBean().getInputArguments().get(0));
    }
  }

  @ParameterizedTest
  @CsvSource({"30s, 40", "-4s, 6"})
  void skewMovesOnlyTheWallClock(String offset, int wallSeconds) {
    List<String> lines = Collections.synchronizedList(new ArrayList<>());
    ScenarioBuilder scenario =
        Scenario.named("skew")
            .duration(Duration.ofSeconds(20))
            .entry(Probes.program("app", 1, Readings.class, "clocks").logging(lines::add).entry())
            .at(
                Duration.ofSeconds(5),
                "skew",
                new Fault.Clock(Target.of("app"), ClockOffset.parse(offset), null));
    try (Emulation emulation = Emulation.of(scenario)) {
      assertThat(emulation.run().end().failure()).isNull();
    }
    assertThat(String.join("\n", lines))
        .contains(List.of(wallSeconds, wallSeconds, 10, 10).toString());
  }

  @Test
  void runtimeIsNamedAfterItsHost() {
    assertThat(Probes.results(Probes.program("app", 1, Readings.class, "runtimeName")))
        .singleElement()
        .asString()
        .matches("\\d+@app-1");
  }

  @Test
  void propertiesOfTheCommandLineTakeEffect() {
    JvmProgram program =
        Probes.program("app", 1, Readings.class, "settings")
            .property("user.language", "fr")
            .property("user.country", "CA")
            .property("user.timezone", "Europe/Paris")
            .property("file.encoding", "ISO-8859-1")
            .property("java.security.egd", "file:/dev/./urandom");

    assertThat(Probes.results(program))
        .containsExactly("[fr_CA, ISO-8859-1, Europe/Paris, DRBG, -Dfile.encoding=ISO-8859-1]");
  }

  @ParameterizedTest
  @CsvSource({"Object, Light.RED", "Light, RED"})
  void patternSwitchOnAnEnumIsRight(String type, String label, @TempDir Path folder)
      throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("Light.java"),
            """
        public enum Light {
          RED, GREEN;

          public static void main(String[] arguments) {
            %1$s seen = RED;
            System.out.println(switch (seen) {
              case %2$s -> "result: stop";
              case %1$s other -> "result: go";
            });
          }
        }
        """
                .formatted(type, label));
    assertThat(
            ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(
                    System.out,
                    System.err,
                    "-proc:none",
                    "-cp",
                    folder.toString(),
                    source.toString()))
        .isZero();
    JvmProgram program = JvmProgram.of("app", 2).jars(List.of(folder)).main("Light");

    assertThat(Probes.results(program.classes(JvmConfig.Classes.FRESH)))
        .containsExactly("stop", "stop");
    assertThat(Probes.results(program.classes(JvmConfig.Classes.SHARED)))
        .containsExactly("stop", "stop");
  }

  @Test
  void generatedClassIsDefinedInEachOfTwoRuns() {
    for (int run = 0; run < 2; run++) {
      Probes.assertGives(StateProbes.class, "definesAGeneratedClass", "1");
    }
  }
}

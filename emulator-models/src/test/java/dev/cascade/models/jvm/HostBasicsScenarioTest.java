package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.ConcurrencyProbes.nap;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs find the folders, clock and stacks of an ordinary Linux host. */
@OnLinux
class HostBasicsScenarioTest {
  static final class Basics {
    public static Object writesToUsualFolders() throws IOException {
      for (String folder : List.of("/var/log", "/var/tmp", System.getProperty("user.home"))) {
        Files.writeString(Path.of(folder, "note"), "text");
      }
      return true;
    }

    public static Object instantsRise() {
      List<Supplier<Instant>> clocks =
          List.of(() -> Instant.now(Clock.systemUTC()), Instant::now, Clock.systemUTC()::instant);
      Instant last = Instant.MIN;
      for (int i = 0; i < 9000; i++) {
        Instant next = clocks.get(i % 3).get();
        if (!next.isAfter(last) || System.currentTimeMillis() < next.toEpochMilli()) {
          return last + " " + next;
        }
        last = next;
      }
      return true;
    }

    private static long sumTo(int number) {
      return number == 0 ? 0 : number + sumTo(number - 1);
    }

    private static boolean fitsIn(long stackBytes) throws Exception {
      FutureTask<Boolean> task =
          new FutureTask<>(
              () -> {
                try {
                  nap(1);
                  return sumTo(400_000) > 0;
                } catch (StackOverflowError tooDeep) {
                  return false;
                }
              });
      new Thread(null, task, "parser", stackBytes).start();
      return task.get();
    }

    public static Object onlyALargeStackHoldsADeepRecursion() throws Exception {
      return fitsIn(64 << 20) && !fitsIn(0);
    }

    public static Object resolverFiles() throws IOException {
      return Files.readAllLines(Path.of("/etc/hosts"))
          + " "
          + Files.readAllLines(Path.of("/etc/resolv.conf"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"writesToUsualFolders", "instantsRise", "onlyALargeStackHoldsADeepRecursion"})
  void holds(String probe) {
    Probes.assertGives(Basics.class, probe, "true");
  }

  @Test
  void givenFileReplacesThatOfTheSystem() {
    JvmProgram program = Probes.program("app", 1, Basics.class, "resolverFiles");

    assertThat(Probes.results(program.file("/etc/resolv.conf", "nameserver 127.0.0.1")))
        .containsExactly("[127.0.0.1 localhost] [nameserver 127.0.0.1]");
  }
}

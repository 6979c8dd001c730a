package dev.cascade.models.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.EmulationAssertions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Python's processes share semaphores and memory through /dev/shm, and their runs repeat. */
@EnabledIf("isAvailable")
@Tag("incident")
class PythonWorkersScenarioTest {
  private static final String PYTHON = "/usr/bin/python3";

  /** Each worker sleeps between its read and its write, so only the lock keeps the count. */
  private static final String COUNTERS =
      """
      import multiprocessing, sys, time
      from multiprocessing.shared_memory import SharedMemory

      def count(lock, total, done, name, number):
          for _ in range(5):
              with lock:
                  seen = total.value
                  time.sleep(0.001)
                  total.value = seen + 1
          block = SharedMemory(name)
          block.buf[number] = 7 + number
          done.put(number)

      if __name__ == "__main__":
          context = multiprocessing.get_context(sys.argv[1])
          lock, total, done = context.Lock(), context.Value("i"), context.Queue()
          block = SharedMemory(create=True, size=2)
          for number in 0, 1:
              context.Process(target=count, args=(lock, total, done, block.name, number)).start()
          print("order", done.get(), done.get(), block.name)
          print("got", total.value, *block.buf)
          block.unlink()
          with context.Pool(2) as pool:
              print("got", pool.map(abs, range(-3, 0)))
      """;

  private static final List<String> COUNTED = List.of("10 7 8", "[3, 2, 1]");

  private static final String TASKS =
      """
      import celery, os, signal

      app = celery.Celery(broker="redis://queue", backend="redis://queue")

      @app.task
      def square(number):
          return number * number

      @app.task
      def die():
          os.kill(os.getpid(), signal.SIGKILL)
      """;

  /** The worker replaces the child that it has lost. */
  private static final String CALLS =
      """
      from tasks import die, square

      print("got", type(die.delay().get(propagate=False)).__name__)
      print("got", [one.get() for one in [square.delay(n) for n in range(5)]])
      """;

  static boolean isAvailable() {
    return LinuxProgram.isAvailable() && Files.isExecutable(Path.of(PYTHON));
  }

  private static List<String> logOf(ScenarioBuilder system) {
    RunResult run = Emulation.of(system).run();

    assertThat(run.end().failure()).isNull();
    return run.recording().log();
  }

  private static List<String> resultsIn(List<String> log) {
    return log.stream()
        .filter(line -> line.contains(" got "))
        .map(line -> line.replaceFirst(".* got ", ""))
        .toList();
  }

  private static ScenarioBuilder counters(String startMethod) {
    LinuxProgram app =
        LinuxProgram.of("app", 1)
            .file("count.py", COUNTERS)
            .script("%s count.py %s; exec sleep 999".formatted(PYTHON, startMethod));
    return Scenario.named("count").duration(Duration.ofSeconds(20)).entry(app.entry());
  }

  @Test
  void processesShareLocksQueuesAndMemory() {
    assertThat(resultsIn(logOf(counters("fork")))).isEqualTo(COUNTED);
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"fork", "spawn", "forkserver"})
  void eachStartMethodWorksAndRepeats(String method) {
    List<String> log = logOf(counters(method));

    assertThat(resultsIn(log)).isEqualTo(COUNTED);
    assertThat(logOf(counters(method))).isEqualTo(log);
  }

  @Test
  @Tag("long")
  void preforkWorkerOfCeleryRunsTasksAndSurvivesAChild() throws IOException, InterruptedException {
    assumeThat(Redis.isAvailable()).isTrue();
    assumeThat(new ProcessBuilder(PYTHON, "-c", "import celery, redis").start().waitFor()).isZero();
    LinuxProgram worker =
        LinuxProgram.of("worker", 1)
            .file("tasks.py", TASKS)
            .command(PYTHON, "-m", "celery", "-A", "tasks", "worker", "--loglevel=info");
    LinuxProgram caller =
        LinuxProgram.of("caller", 1)
            .file("tasks.py", TASKS)
            .file("call.py", CALLS)
            .script(PYTHON + " call.py; exec sleep 999");
    ScenarioBuilder system =
        Scenario.named("celery")
            .duration(Duration.ofSeconds(30))
            .entry(Redis.named("queue").entry())
            .entry(worker.entry())
            .entry(caller.entry());

    assertThat(resultsIn(logOf(system))).containsExactly("WorkerLostError", "[0, 1, 4, 9, 16]");
    // A search repeats a run, and compares the bytes in its log and its sockets.
    EmulationAssertions.assertThat(Emulation.of(system)).under().holdsIn(1);
  }
}

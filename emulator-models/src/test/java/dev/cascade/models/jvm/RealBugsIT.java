package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.jvm.JvmConfig.Classes;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Schedule;
import dev.cascade.testkit.Counterexample;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures the fault search on released jars, each search in a new JVM and on one thread. */
@OnLinux
@Tag("long")
class RealBugsIT {
  private static final Duration CPU_PER_RELEASE = Duration.ofMinutes(5);

  /** More than any budget allows. */
  private static final int RUNS_MAX = 1_000_000;

  /** A member takes over from a coordinator that has left, and nobody starts a vote any more. */
  private static final String IDLE_SUCCESSOR =
      "(node-.): existing view: (MergeView::)?\\[(?!\\1).*"
          + "new view: (MergeView::)?\\[\\1\\S+ \\(2\\).*no_change"
          + "(?s)(?!.*starting (the )?voting)";

  /**
   * A fixed public bug. Its symptom is a violated check and a pattern in the log; another bug can
   * have the same one, so read the log.
   */
  enum Bug {
    CURATOR_623(Workload.QUEUE, "5.2.1", "5.3.0", "progress", "State change: LOST"),
    CURATOR_696(Workload.LATCH, "5.6.0", "5.7.0", Workload.NO_SECOND_LEADER, ""),
    CURATOR_724(Workload.LATCH, "5.7.1", "5.8.0", Workload.SOME_LEADER, "candidate container"),
    CURATOR_1258(Workload.REGISTRY, "5.8.0", "5.9.0", Workload.ONLY_LIVING, ""),
    ZOOKEEPER_2332(Workload.REGISTER, "3.9.2", "3.9.3", "", "FileHeader.deserialize"),
    ZOOKEEPER_3911(Workload.REGISTER, "3.6.2", "3.6.3", Workload.VALUE_PER_VERSION, ""),
    JGROUPS_RAFT_218(
        Workload.ELECTION, "1.0.11.Final", "1.0.12.Final", Workload.LEADER_PER_TERM, ""),
    JGROUPS_RAFT_259(
        Workload.ELECTION, "1.0.12.Final", "1.0.13.Final", Workload.SOME_LEADER, IDLE_SUCCESSOR);

    final Workload workload;
    final String before;
    final String after;
    private final String check;
    private final String logged;

    Bug(Workload workload, String before, String after, String check, String logged) {
      this.workload = workload;
      this.before = before;
      this.after = after;
      this.check = check;
      this.logged = logged;
    }

    boolean hasSymptom(String violated, String log) {
      return (check.isEmpty() || check.equals(violated))
          && Pattern.compile(logged).matcher(log).find();
    }
  }

  static Stream<Bug> bugs() {
    String names = System.getProperty("cascade.bugs", "");
    return names.isEmpty()
        ? Stream.of(Bug.values())
        : Stream.of(names.split(" ")).map(Bug::valueOf);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void searchesBeforeAndAfterTheFix(Bug bug) throws Exception {
    for (String release : List.of(bug.before, bug.after)) {
      measure(bug.workload.name(), release, CPU_PER_RELEASE.toString(), bug.name());
    }
  }

  @ParameterizedTest
  @EnumSource
  void searchesTheNewestRelease(Workload workload) throws Exception {
    Duration all = Duration.ofMinutes(Long.getLong("cascade.minutes", 60));

    measure(
        workload.name(),
        workload.newestRelease(),
        all.dividedBy(Workload.values().length).toString());
  }

  private static void measure(String... arguments) throws Exception {
    List<String> lines = RealJvm.run(RealSystemsIT.OPTIONS, RealBugsIT.class, arguments);

    lines.forEach(System.out::println);
    assertThat(lines).isNotEmpty();
  }

  /**
   * Takes a workload, a release, a CPU time, and optionally a bug. Its symptom ends the search
   * before its fix. After any other violation, a new search begins with the next seed.
   */
  public static void main(String[] arguments) throws Exception {
    Workload workload = Workload.valueOf(arguments[0]);
    Scenario scenario = workload.scenario(arguments[1], Classes.SHARED);
    Bug wanted = arguments.length > 3 ? Bug.valueOf(arguments[3]) : null;
    String name = (wanted == null ? workload.name() : wanted.name()) + "-" + arguments[1];
    Path logs = Files.createDirectories(RealSystems.folderOf("violations"));
    Budget budget = new Budget(Duration.parse(arguments[2]));
    Map<String, Integer> violations = new TreeMap<>();
    long runs = 0;
    while (!budget.runner.isStopped()) {
      budget.finished = 0;
      Counterexample found;
      try {
        found =
            workload
                .search(scenario.seed(runs + 1), budget.runner)
                .shrinkingIn(0)
                .failsIn(RUNS_MAX);
      } catch (AssertionError none) {
        if (!budget.runner.isStopped()) {
          throw none;
        }
        runs += budget.finished;
        System.out.println(none.getMessage());
        break;
      }
      runs += found.runs();
      String log = found + "\n" + String.join("\n", found.run().recording().log());
      Path file = Files.writeString(logs.resolve(name + "-" + runs + ".log"), log);
      boolean isWanted = wanted != null && wanted.hasSymptom(found.violated(), log);
      String check = '"' + found.violated() + '"' + (isWanted ? " with the bug's symptom" : "");
      violations.merge(check, 1, Integer::sum);
      System.out.printf(
          "%s: run %d violates %s after %d CPU s%n  %s%n",
          name, runs, check, budget.used().toSeconds(), file);
      if (isWanted && wanted.before.equals(arguments[1])) {
        break;
      }
    }
    System.out.printf(
        "%s: %d runs in %d CPU s, %d of them branches%n",
        name, runs, budget.used().toSeconds(), budget.branches);
    violations.forEach((check, count) -> System.out.printf("  %d violate %s%n", count, check));
  }

  /** Stops its runner once this JVM has used a CPU time, however busy the machine is. */
  private static final class Budget implements Runner.Listener {
    private final Runner runner = Runner.inCallingThread().listener(this);
    private final Duration limit;
    private int finished;
    private int branches;

    Budget(Duration limit) {
      this.limit = limit;
    }

    Duration used() {
      return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    @Override
    public void onFinished(Finished<?> run) {
      finished++;
      Schedule schedule = run.result().scenario().timing().schedule();
      if (schedule != null && !schedule.branches().isEmpty()) {
        branches++;
      }
      if (used().compareTo(limit) >= 0) {
        runner.stop();
      }
    }
  }
}

package dev.cascade.run.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.Stage;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.text.Masking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log gives back exactly the runs that were saved whole, for the same scenario and build. */
class ResultLogTest {
  private static final int SEEDS = 6;

  @TempDir private Path folder;
  private boolean isReusable = true;
  private final List<Long> ran = new ArrayList<>();

  private Path file() {
    return folder.resolve("runs.log");
  }

  /** Each run's trace hash and evaluation. */
  private List<String> run(String build, boolean resume, String duration) throws IOException {
    ran.clear();
    Emulation emulation =
        Emulation.of(Stage.file(), List.of(), 1)
            .with(ScenarioPatch.EMPTY.set("duration", duration));
    Evaluation<Integer> ticks =
        Evaluation.of(
            Integer.class,
            (variant, result) -> {
              ran.add(result.scenario().timing().seed());
              return result.recording().series().ticks();
            });
    try (ResultLog log = ResultLog.open(file(), build, resume);
        Runner runner = Runner.inCallingThread().log(log)) {
      return runner
          .run(
              List.of(Variant.of("base", emulation)),
              Runner.seeds(1, SEEDS),
              ticks.reusableIf(saved -> isReusable),
              run -> run.result().recording().traceHash() + " " + run.value())
          .get(0);
    }
  }

  @Test
  void savedRunsAreNotRepeated() throws IOException {
    List<String> first = run("a", false, "2s");

    assertThat(run("a", true, "2s")).isEqualTo(first).doesNotHaveDuplicates();
    assertThat(ran).isEmpty();
  }

  @Test
  void runThatNamesASecretIsNotSaved() throws IOException {
    Masking.hide("larch-cone-19");
    try (ResultLog log = ResultLog.open(file(), "a", false);
        Runner runner = Runner.inCallingThread().log(log)) {
      Variant base = Variant.of("base", Emulation.of(Stage.file(), List.of(), 1));
      runner.run(
          List.of(base),
          Runner.seeds(19, 2),
          Evaluation.of(String.class, (_, run) -> "/larch-cone-" + run.scenario().timing().seed()),
          Finished::value);

      assertThat(List.of(log.withheld(), log.saved())).containsExactly(1, 1);
    }
    assertThat(Files.readString(file()).strip()).hasLineCount(1);
  }

  @Test
  void anotherBuildOrScenarioRunsAgain() throws IOException {
    run("a", false, "2s");

    run("b", true, "2s");
    assertThat(ran).hasSize(SEEDS);
    run("a", true, "3s");
    assertThat(ran).hasSize(SEEDS);
  }

  @Test
  void valueThatIsNoLongerGoodRunsAgain() throws IOException {
    run("a", false, "2s");
    isReusable = false;

    run("a", true, "2s");

    assertThat(ran).hasSize(SEEDS);
  }

  @Test
  void startWithoutResumeUsesNothingAndLosesNothing() throws IOException {
    run("a", false, "2s");

    run("a", false, "3s");
    assertThat(ran).hasSize(SEEDS);
    run("a", true, "2s");
    assertThat(ran).isEmpty();
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void cutOrDamagedLinesAreRunAgain(long seed) throws IOException {
    List<String> whole = run("a", false, "2s");
    SplittableRandom random = new SplittableRandom(seed);
    byte[] bytes = Files.readAllBytes(file());
    byte[] cut = Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length - 1));
    cut[random.nextInt(cut.length)] ^= (byte) (1 + random.nextInt(255));
    Files.write(file(), cut);

    assertThat(run("a", true, "2s")).isEqualTo(whole);
    assertThat(ran).isNotEmpty();
    assertThat(run("a", true, "2s")).isEqualTo(whole);
    assertThat(ran).isEmpty();
  }
}

package dev.cascade.models.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.models.Scenarios;
import dev.cascade.models.world.Slow;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.study.cause.Ablation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Scores the default answer of generated systems against their planted truth. The system property
 * {@code cascade.planted} chooses the seeds, as in {@code 5001..5300}.
 */
@Slow
class PlantedAnswersScenarioTest {
  private static final String SEEDS = "cascade.planted";

  /**
   * The single seeds once got a false answer: one slow second, a draining backlog, a paused caller,
   * a pool that fills last, a paused full pool, a backlog that a step releases.
   */
  private static final String SAMPLE =
      (Boolean.getBoolean("cascade.full") ? "1..6" : "1") + ",6023,6032,6151,8141,9099,5028";

  private static long[] seeds() {
    return Stream.of(System.getProperty(SEEDS, SAMPLE).split(",", -1))
        .map(range -> range.split("\\.\\.", -1))
        .flatMapToLong(
            ends ->
                LongStream.rangeClosed(
                    Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
        .toArray();
  }

  /** In each of these, a harmless fault is the last to end during the harm. */
  @ParameterizedTest
  @ValueSource(longs = {6032, 8010, 8012, 8044})
  void answerWithoutTrialsCreditsNoHarmlessFaultWithTheEnd(long seed) {
    PlantedCase planted = PlantedCase.of(seed);

    Answer answer = AnswerSearch.of(Scenarios.start(planted.spec(planted.steps())).runToEnd());

    assertThat(answer.episodes()).isNotEmpty();
    assertThat(Score.of(planted, ResultMapper.tree(answer)).falseStatements()).isEmpty();
  }

  @Test
  void answersSayNothingFalseAndFindTheFullCause() {

    List<String> untrue = new ArrayList<>();
    int cases = 0;
    int casesUntrue = 0;
    int fullCauses = 0;
    int missingResources = 0;
    int omissions = 0;
    try (Runner runner = Runner.onAllCores()) {
      for (long seed : seeds()) {
        PlantedCase planted = PlantedCase.of(seed);
        RunResult result = Scenarios.start(planted.spec(planted.steps())).runToEnd();
        Answer answer = Ablation.quick(result, Ablation.DEFAULT_BUDGET).answer(runner);
        Score score = Score.of(planted, ResultMapper.tree(answer));
        for (String statement : score.falseStatements()) {
          untrue.add("-D%s=%d: %s".formatted(SEEDS, seed, statement));
        }
        if (!score.falseStatements().isEmpty()
            || !score.omissions().isEmpty()
            || score.missingResources() > 0) {
          System.out.printf(
              "seed %d: %s%n  %s%n", seed, score, String.join(" ", answer.sentences()));
        }
        cases++;
        casesUntrue += score.falseStatements().isEmpty() ? 0 : 1;
        fullCauses += score.fullCause() ? 1 : 0;
        missingResources += score.missingResources();
        omissions += score.omissions().size();
        if (cases % 10 == 0) {
          System.out.printf("%d cases done, up to seed %d%n", cases, seed);
        }
      }
    }
    System.out.printf(
        "%d cases: %d with a false statement, %d with the full cause; %d resources and %d other facts left out%n",
        cases, casesUntrue, fullCauses, missingResources, omissions);

    assertThat(untrue).as("repeat with mvn test -Dtest=PlantedAnswersScenarioTest and").isEmpty();
    assertThat(fullCauses)
        .as("cases with the full cause")
        .isGreaterThanOrEqualTo((95 * cases + 99) / 100);
  }
}

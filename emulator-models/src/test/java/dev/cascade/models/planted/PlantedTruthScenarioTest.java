package dev.cascade.models.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.planted.PlantedEpisode.Causes;
import dev.cascade.models.world.Slow;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The calculated truth of planted cases agrees with the raw counters of their runs. */
class PlantedTruthScenarioTest {
  @Slow
  @ParameterizedTest
  @ValueSource(longs = {33, 37}) // two steps together; two episodes
  void episodesOccurExactlyWhenTheirCausesArePresent(long seed) {
    assertThat(TruthCheck.ofEverySubset(PlantedCase.of(seed))).isEmpty();
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("moreSeeds")
  void episodesOfMoreCasesOccurExactlyWhenTheirCausesArePresent(long seed) {
    assertThat(TruthCheck.ofEverySubset(PlantedCase.of(seed))).isEmpty();
  }

  @Test
  void checkFindsWrongCauseAndMissingEpisode() {
    PlantedCase right = PlantedCase.of(3);
    PlantedEpisode real = right.episodes().get(0);
    List<Step> decoys =
        right.steps().stream().filter(step -> !real.causes().steps().contains(step)).toList();
    PlantedEpisode blamingDecoys =
        new PlantedEpisode(
            real.recipe(),
            real.from(),
            real.loads(),
            real.kind(),
            new Causes(decoys, false),
            real.resource(),
            real.end());

    assertThat(TruthCheck.ofEverySubset(with(right, List.of(blamingDecoys))))
        .anyMatch(line -> line.contains("has no harm"))
        .anyMatch(line -> line.contains("is not calm"));
    assertThat(TruthCheck.ofWholeMethod(with(right, List.of()))).isNotEmpty();
  }

  private static PlantedCase with(PlantedCase planted, List<PlantedEpisode> episodes) {
    return new PlantedCase(
        planted.seed(),
        planted.warmup(),
        planted.duration(),
        planted.system(),
        planted.steps(),
        episodes);
  }

  static LongStream moreSeeds() {
    return LongStream.rangeClosed(1, 25);
  }
}

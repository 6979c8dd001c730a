package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.text.RankingText;
import dev.cascade.run.result.RemedyResult;
import dev.cascade.run.result.Toll;
import dev.cascade.study.compare.Ranking;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which mitigation helps most. */
class RankingTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final Map<String, List<RemedyResult>> variants = new LinkedHashMap<>();

  private static RemedyResult failed(int ofAThousand, @Nullable Duration lasted) {
    return new RemedyResult("", new Toll(1000, ofAThousand, HOUR, Duration.ZERO), lasted);
  }

  private static RemedyResult violated(Duration violated) {
    return new RemedyResult("", new Toll(0, 0, HOUR, violated), violated);
  }

  @Test
  void fewestFailedRequestsComeFirst() {
    variants.put("base", List.of(failed(400, null)));
    variants.put("useless", List.of(failed(390, null)));
    variants.put("good", List.of(failed(100, Duration.ofMinutes(2))));
    variants.put("best", List.of(failed(0, Duration.ZERO)));

    Ranking ranking = Ranking.of(variants);

    assertThat(ranking.rows())
        .extracting(Ranking.Row::variant)
        .containsExactly("best", "good", "useless", "base");
    assertThat(new RankingText(ranking).sentence("What helps most"))
        .isEqualTo(
            "What helps most: best (0 % of the run's requests fail, without it 40 %), then good (10"
                + " %).");
  }

  @Test
  void amongEqualsTheShorterOneComesFirst() {
    variants.put("base", List.of(failed(100, null)));
    variants.put("slow", List.of(failed(100, Duration.ofMinutes(5))));
    variants.put("quick", List.of(failed(100, Duration.ofMinutes(1))));

    assertThat(Ranking.of(variants).rows())
        .extracting(Ranking.Row::variant)
        .containsExactly("quick", "slow", "base");
  }

  @Test
  void withoutUsersTheTimeWithAViolationCounts() {
    variants.put("base", List.of(violated(Duration.ofMinutes(30))));
    variants.put("fix", List.of(violated(Duration.ofMinutes(3))));

    assertThat(new RankingText(Ranking.of(variants)).sentence("What helps most"))
        .isEqualTo("What helps most: fix (5 % of the time has a violation, without it 50 %).");
  }

  @Test
  void nothingIsRecommendedThatDoesNotHelp() {
    variants.put("base", List.of(failed(400, null)));
    variants.put("useless", List.of(failed(390, null)));

    assertThat(new RankingText(Ranking.of(variants)).sentence("What would have helped"))
        .isEqualTo("What would have helped: none of the scenario's mitigations.");
  }

  /** The mitigation shortens the outage only by rejecting users that it cannot serve. */
  @Test
  void nothingIsRecommendedThatTurnsUsersAway() {
    variants.put("base", List.of(new RemedyResult("", new Toll(1000, 0, HOUR, HOUR), null)));
    variants.put("give-up", List.of(new RemedyResult("", new Toll(1000, 990, HOUR, HOUR), HOUR)));

    assertThat(new RankingText(Ranking.of(variants)).sentence("What would have helped"))
        .isEqualTo("What would have helped: none of the scenario's mitigations.");
  }

  /** Student's t for two degrees of freedom is 4.303: 0.2 ± 4.303 × 0.1 / √3. */
  @Test
  void severalSeedsHaveAnInterval() {
    variants.put("base", List.of(failed(100, null), failed(200, null), failed(300, null)));

    assertThat(RankingText.harm(Ranking.of(variants).rows().get(0)))
        .isEqualTo("20 % (0 % to 45 %)");
  }
}

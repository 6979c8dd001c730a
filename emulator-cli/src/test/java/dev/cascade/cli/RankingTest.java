package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.text.RankingText;
import dev.cascade.property.Result;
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

  private static Toll.Load load(String name, long requests, long failed) {
    return new Toll.Load(name, requests, failed, requests, 0, null, 0, 0, List.of(), null);
  }

  private static RemedyResult run(Result works, @Nullable Duration lasted, Toll.Load... loads) {
    List<Toll.Property> properties =
        List.of(new Toll.Property("works", works, false, List.of(loads[0].name())));
    return new RemedyResult(
        "", new Toll(0, 0, HOUR, Duration.ZERO, List.of(loads), properties, null), lasted);
  }

  private static RemedyResult failed(int ofAThousand, @Nullable Duration lasted) {
    List<Toll.Load> loads = List.of(load("users", 1000, ofAThousand));
    return new RemedyResult(
        "", new Toll(1000, ofAThousand, HOUR, Duration.ZERO, loads, List.of(), null), lasted);
  }

  private static RemedyResult violated(Duration violated) {
    return new RemedyResult(
        "", new Toll(0, 0, HOUR, violated, List.of(), List.of(), null), violated);
  }

  private String sentence() {
    return new RankingText(Ranking.of(variants)).sentence("Helps");
  }

  private List<String> order() {
    return Ranking.of(variants).rows().stream().map(Ranking.Row::variant).toList();
  }

  @Test
  void fewestFailedRequestsComeFirst() {
    variants.put("base", List.of(failed(400, null)));
    variants.put("useless", List.of(failed(390, null)));
    variants.put("good", List.of(failed(100, Duration.ofMinutes(2))));
    variants.put("best", List.of(failed(0, Duration.ZERO)));

    assertThat(order()).containsExactly("best", "good", "useless", "base");
    assertThat(sentence())
        .isEqualTo(
            "Helps: best (0 % of requests not served, without it 40 %), then good (10 %). Only one"
                + " seed was tried.");
  }

  /** Issue 46. */
  @Test
  void nothingIsNeededOnlyAsFarAsTheBaseWasJudged() {
    RemedyResult unknown = run(Result.UNKNOWN, Duration.ZERO, load("users", 1000, 0));
    RemedyResult holds = run(Result.HOLDS, Duration.ZERO, load("users", 1000, 0));

    variants.put("base", List.of(unknown, unknown));
    assertThat(sentence()).isEqualTo("Helps: unknown, as no property could be judged.");

    variants.put("base", List.of(holds, unknown));
    assertThat(sentence())
        .isEqualTo("Helps: nothing is needed for what was judged. Not judged: works.");

    variants.put("base", List.of(violated(Duration.ZERO)));
    assertThat(sentence()).startsWith("Helps: unknown, as nothing was judged");

    variants.put("base", List.of(holds, holds));
    assertThat(sentence()).isEqualTo("Helps: nothing is needed.");
  }

  @Test
  void recommendationNamesLostMessages() {
    Toll lossy =
        new Toll(
            1000,
            0,
            HOUR,
            Duration.ZERO,
            List.of(load("users", 1000, 0)),
            List.of(),
            new Toll.OtherHarm(0, 0, 0.26));
    variants.put("base", List.of(failed(800, null)));
    variants.put("drop", List.of(new RemedyResult("", lossy, Duration.ofMinutes(1))));
    assertThat(sentence())
        .contains(
            "80 %; 26 % of messages lost, without it 0 %)",
            "drop loses messages that are kept without it.");

    variants.put("cure", List.of(failed(0, Duration.ZERO)));
    assertThat(sentence()).contains("80 %), then drop (0 %; 26 % of messages lost");
  }

  @Test
  void propertiesRankBeforeHarm() {
    variants.put("base", List.of(run(Result.VIOLATED, null, load("users", 1000, 400))));
    variants.put("brief", List.of(run(Result.VIOLATED, HOUR, load("users", 1000, 10))));
    variants.put("steady", List.of(run(Result.HOLDS, HOUR, load("users", 1000, 30))));

    assertThat(order()).containsExactly("steady", "brief", "base");
    assertThat(sentence()).contains("steady (all properties hold;", "brief (1 %; violates works)");
  }

  @Test
  void propertyThatHoldsWithoutUsersDoesNotCount() {
    variants.put("base", List.of(run(Result.VIOLATED, null, load("users", 1000, 400))));
    variants.put("closed", List.of(run(Result.HOLDS, Duration.ZERO, load("users", 300, 0))));
    variants.put("better", List.of(run(Result.VIOLATED, HOUR, load("users", 1000, 200))));

    Ranking.Row closed = Ranking.of(variants).row("closed").orElseThrow();
    assertThat(order()).containsExactly("better", "base", "closed");
    assertThat(closed.harm().mean()).isEqualTo(0.7);
    assertThat(RankingText.holds(closed)).isEqualTo("? 0/1");
    assertThat(RankingText.lasted(closed)).isEqualTo("no recovery");
    assertThat(sentence()).doesNotContain("closed");
  }

  @Test
  void throttlingARunawayClientProtectsTheOthers() {
    variants.put(
        "base",
        List.of(run(Result.VIOLATED, null, load("buyers", 100, 80), load("bot", 9000, 7200))));
    variants.put(
        "throttle", List.of(run(Result.HOLDS, HOUR, load("buyers", 100, 0), load("bot", 900, 0))));

    assertThat(sentence())
        .startsWith("Helps: throttle (all properties hold; not served: bot 90 %, buyers 0 %;")
        .contains("throttle turns down bot by 90 %. throttle shifts harm to bot.");
  }

  @Test
  void laterRequestsDoNotMakeUpForThoseKeptOut() {
    List<Long> even = List.of(500L, 500L);
    List<Long> late = List.of(0L, 1000L);
    variants.put(
        "base",
        List.of(
            run(
                Result.VIOLATED,
                null,
                new Toll.Load("users", 1000, 400, 1000L, 0, null, 0, 0, even, null))));
    variants.put(
        "late",
        List.of(
            run(
                Result.HOLDS,
                HOUR,
                new Toll.Load("users", 1000, 0, 1000L, 0, null, 2, 0, late, null))));

    assertThat(order()).containsExactly("base", "late");
    assertThat(RankingText.lasted(Ranking.of(variants).rows().get(1)))
        .isEqualTo("throttled for a time");
  }

  /** In the base an operator throttles the users; with the fix, the alert never comes. */
  @Test
  void throttlingByAnOperatorCountsAgainstTheBase() {
    Toll.Load throttled =
        new Toll.Load("users", 500, 100, 500L, 0, null, 1, 1, List.of(400L, 100L), null);
    Toll.Load whole =
        new Toll.Load("users", 1000, 0, 1000L, 0, null, 0, 0, List.of(500L, 500L), null);
    variants.put("base", List.of(run(Result.VIOLATED, HOUR, throttled)));
    variants.put("fix", List.of(run(Result.HOLDS, Duration.ZERO, whole)));

    assertThat(sentence()).contains("0 % of requests not served, without it 60 %");
  }

  @Test
  void runThatEndsBeforeTheOutageIsNoRemedy() {
    Toll brief = new Toll(10, 0, Duration.ofMinutes(1), Duration.ZERO, List.of(), List.of(), null);
    variants.put("base", List.of(failed(400, null)));
    variants.put("brief", List.of(new RemedyResult("", brief, Duration.ZERO)));
    variants.put("useless", List.of(failed(410, null)));

    assertThat(order()).containsExactly("base", "useless", "brief");
    assertThat(sentence())
        .isEqualTo(
            "Helps: none of those compared. Not compared, as the run's length differs: brief.");
  }

  @Test
  void saysWhatTheSeedsCannotTellApart() {
    variants.put("base", List.of(failed(400, null), failed(410, null)));
    variants.put("one", List.of(failed(100, null), failed(120, null)));
    variants.put("other", List.of(failed(130, null), failed(110, null)));
    variants.put("lucky", List.of(failed(0, null), failed(410, null)));

    assertThat(sentence())
        .endsWith(
            "2 seeds cannot tell one from other and lucky. 2 seeds cannot tell lucky from the base.");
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
        .isEqualTo(
            "What helps most: fix (5 % of the time has a violation, without it 50 %). Only one seed was tried.");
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
    variants.put("base", List.of(failed(0, null)));
    variants.put("give-up", List.of(failed(990, HOUR)));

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

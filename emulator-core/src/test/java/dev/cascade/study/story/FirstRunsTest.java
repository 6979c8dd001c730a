package dev.cascade.study.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Checks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstRunsTest {
  private static FirstRuns sent(String system, String code, long bytesHash) {
    StoryDigest run =
        new StoryDigest(
            StoryRun.Outcome.HOLDS,
            "trace",
            new Checks.Contents(1, bytesHash),
            List.of(),
            new TreeMap<>(Map.of("Exits", "Exits: 1.")),
            LateWork.Need.NONE,
            List.of(),
            true,
            false);
    FirstRuns runs = new FirstRuns(system, Map.of("shop", code), List.of(run), List.of("kill"));
    return StoryMessages.read(StoryMessages.write(runs), FirstRuns.class);
  }

  @ParameterizedTest
  @CsvSource({
    "system, code, 7, equal",
    "system, code, 8, has other bytes",
    "system, older, 7, files for (shop) differ",
    "another, code, 7, builds another system"
  })
  void namesWhatDiffersInAWorker(String system, String code, long bytesHash, String words) {
    assertThat(
            sent("system", "code", 7).differenceOf(sent(system, code, bytesHash)).orElse("equal"))
        .contains(words);
  }
}

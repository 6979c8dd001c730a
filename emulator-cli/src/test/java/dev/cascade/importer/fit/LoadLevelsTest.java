package dev.cascade.importer.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.trace.Traces;
import dev.cascade.importer.trace.Traces.Request;
import dev.cascade.importer.trace.Visit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class LoadLevelsTest {
  private final Random random = new Random(1);
  private final List<Request> requests = new ArrayList<>();

  /** Adds random arrivals between two seconds, and returns the number that was traced. */
  private int add(String file, String path, double from, double to, double rate, double share) {
    int before = requests.size();
    for (double at = from; at < to; at -= StrictMath.log(random.nextDouble()) / (rate * share)) {
      Visit root =
          new Visit("a", null, Role.SERVER, path, (long) (at * 1e6), 1, false, true, List.of());
      requests.add(new Request(requests.size(), file.isEmpty() ? "file" + at : file, share, root));
    }
    return requests.size() - before;
  }

  private List<Integer> sizes() {
    requests.sort(Comparator.comparingLong(request -> request.root().startMicros()));
    return LoadLevels.split(new Traces(requests, 1, new Draft())).stream().map(List::size).toList();
  }

  @Test
  void steadyLoadIsOneLevelWhateverItsPausesFilesAndSampling() {
    int all =
        add("a", "/", 0, 1000, 30, 1)
            + add("a", "/", 5000, 5100, 30, 1)
            + add("b", "/", 9000, 9500, 30, 0.1);
    assertThat(sizes()).containsExactly(all);
  }

  @Test
  void findsStepsWithinAFileAndJoinsEqualOnes() {
    int low = add("a", "/", 0, 60, 20, 1);
    int high = add("a", "/", 60, 120, 40, 1);
    low += add("a", "/", 120, 180, 20, 1);
    List<Integer> sizes = sizes();
    assertThat(sizes).hasSize(2);
    assertThat(sizes.get(0)).isCloseTo(low, withinPercentage(3));
    assertThat(sizes.get(1)).isCloseTo(high, withinPercentage(3));
  }

  @Test
  void ordersRunsByTheirRateBeforeSamplingAlsoWithAFileForEachTrace() {
    int high = add("", "/", 0, 100, 100, 0.05);
    int low = add("", "/", 300, 400, 20, 1);
    assertThat(sizes()).containsExactly(low, high);
  }

  @Test
  void filesOfOneTimeAreTwoLoadsIfOnlyTheirRatesDiffer() {
    int low = add("a", "/", 0, 60, 20, 1);
    int high = add("b", "/", 0, 60, 40, 1);
    assertThat(sizes()).containsExactly(low, high);
  }

  @Test
  void filesOfOneTimeAreOneLoadIfTheyHaveOtherOperations() {
    int all = add("a", "/x", 0, 60, 20, 1) + add("b", "/y", 0, 60, 40, 1);
    assertThat(sizes()).containsExactly(all);
  }

  @ParameterizedTest
  @CsvSource({"/x, 5, 60", "/x, 0, 55", "/y, 4, 56", "/y, 25, 60", "/y, 0, 30", "/y, 15, 45"})
  void theEdgeWhereOnlySomeProcessesReportIsNoLoad(String path, int from, int to) {
    for (int seed = 0; seed < 10; seed++) {
      random.setSeed(seed);
      requests.clear();
      int unused = add("a", "/x", 0, 60, 10, 1) + add("a", path, from, to, 40, 1);

      assertThat(sizes()).hasSize(1);
      List<Request> level = LoadLevels.split(new Traces(requests, 1, new Draft())).get(0);
      List<Request> entry = level.stream().filter(r -> r.root().operation().equals(path)).toList();
      // Three standard errors of at least 1,200 arrivals.
      assertThat(Rates.perSecond(entry, level, 1))
          .isCloseTo(path.equals("/x") ? 50 : 40, withinPercentage(9));
    }
  }

  @Test
  void twoLoadsAreFoundBetweenRaggedEdges() {
    int unused = add("a", "/", 0, 5, 3, 1) + add("a", "/", 125, 130, 3, 1);
    int low = add("a", "/", 5, 65, 20, 1);
    int high = add("a", "/", 65, 125, 40, 1);

    assertThat(sizes()).hasSize(2);
    assertThat(sizes().get(0)).isCloseTo(low, withinPercentage(3));
    assertThat(sizes().get(1)).isCloseTo(high, withinPercentage(3));
  }

  @Test
  void equalShardsAreOneLoad() {
    int all = add("a", "/", 0, 60, 20, 1) + add("b", "/", 0, 60, 20, 1);
    assertThat(sizes()).containsExactly(all);
  }

  @Test
  void aRampHasAtMostSixLevelsWithAllRequests() {
    for (int step = 0; step < 20; step++) {
      int unused = add("a", "/", 20 * step, 20 * step + 20, 10 * StrictMath.pow(1.2, step), 1);
    }
    assertThat(sizes()).hasSizeBetween(3, 6);
    assertThat(sizes().stream().mapToInt(size -> size).sum()).isEqualTo(requests.size());
  }

  @Test
  void fewRequestsAreOneLevelAndNoneAreNone() {
    assertThat(sizes()).isEmpty();
    int all = add("a", "/", 0, 20, 1, 1) + add("b", "/", 100, 101, 50, 1);
    assertThat(sizes()).containsExactly(all);
  }
}

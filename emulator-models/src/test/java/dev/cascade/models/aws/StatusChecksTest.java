package dev.cascade.models.aws;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which instances are replaced, and when missing replies are not blamed on them. */
class StatusChecksTest {
  private static final Map<String, String> ZONES =
      new TreeMap<>(Map.of("a1", "a", "a2", "a", "b1", "b", "b2", "b", "c1", "c"));

  private final StatusChecks checks = new StatusChecks(2);

  private List<String> round(String... silent) {
    checks.begin(ZONES);
    ZONES.keySet().stream()
        .filter(instance -> !List.of(silent).contains(instance))
        .forEach(checks::passed);
    return checks.judge();
  }

  @Test
  void anInstanceIsUnhealthyAfterTwoFailedChecksInARow() {
    assertThat(round("a1", "c1")).isEmpty();
    assertThat(round("c1")).containsExactly("c1");
    assertThat(round("a1")).isEmpty();
    assertThat(round("a1")).containsExactly("a1");
  }

  @Test
  void aZoneThatIsCutOffIsNotReplaced() {
    assertThat(round("b1", "b2")).isEmpty();
    assertThat(round("b1", "b2")).isEmpty();
    assertThat(round("b1", "b2")).isEmpty();
  }

  @Test
  void aGroupThatHearsFewOfItsInstancesReplacesNone() {
    assertThat(round("a1", "b1", "c1")).isEmpty();
    assertThat(round("a1", "b1", "c1")).isEmpty();
    assertThat(round("a1", "b1", "c1")).isEmpty();
  }
}

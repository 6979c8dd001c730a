package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Issue 53: runs the classes of {@link JunitSamples} through JUnit's launcher. */
class JunitStructureTest {
  private final List<String> passed = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  @Test
  void constructorSetUpTestAndTearDownHaveOneEmulationAndEachTestAnother() {
    assertPasses(9, JunitSamples.EveryKind.class);
    assertThat(JunitSamples.Base.SEEN).hasSize(9).doesNotHaveDuplicates();
  }

  @Test
  void aFaultReachesThePortOfTheSetUpWhichIsClosedAfterTheTest() {
    assertPasses(2, JunitSamples.PortForEach.class);
    assertThatThrownBy(() -> JunitSamples.status(JunitSamples.PortForEach.api))
        .isInstanceOf(ConnectException.class);
  }

  @Test
  void parallelTestsHaveTheirOwnFaults() {
    assertPasses(2, JunitSamples.Parallel.class);
  }

  @Tag("incident")
  @Test
  void parallelAndNestedTestsTakeTurnsAtThePortOfBeforeAll() {
    assertPasses(3, JunitSamples.PortForAll.class);
  }

  @Test
  void aBaselineOfBeforeAllIsNotShared() {
    assertPasses(2, JunitSamples.Baseline.class);
  }

  @Test
  void theEmulationOfAPerClassConstructorIsSharedUntilItEnds() {
    launch(JunitSamples.PerClassConstructor.class);
    assertThat(passed).hasSize(1);
    assertFailures("@Seeds and @Mitigations cannot change", "that the tests share ended");
  }

  @Test
  void aPortThatTheTestsFaultsWouldMissIsAnError() {
    launch(JunitSamples.ExposedTooLate.class);
    assertFailures("Maybe call expose() in @BeforeAll?");
  }

  @Test
  void aSharedEmulationOutlivesAClassAndItsFaultsEndWithTheirTests() {
    try (Emulation shared = JunitSamples.Shared.CASCADE.emulation()) {
      launch(JunitSamples.Shared.class);
      launch(JunitSamples.SharedSubclass.class);
      assertThat(failures).isEmpty();
      assertThat(passed).hasSize(4);
      assertThat(shared.portReport().requests()).isEqualTo(4);
      assertThat(warnings).as("one for each fault").hasSize(4);
    }
  }

  @Test
  void aRestartOfAHostEndsTheCrashOfItsProcess() {
    launch(JunitSamples.Rebooted.class);
    JunitSamples.Rebooted.CASCADE.emulation().close();
    assertThat(failures).isEmpty();
    assertThat(passed).hasSize(1);
  }

  @Test
  void aFaultThatIsLeftInForceFailsItsTestAndTheNext() {
    launch(JunitSamples.Leaking.class);
    assertFailures("Leaking#first left faults in force", "cannot use the shared emulation");
  }

  @Test
  void aSharedEmulationNeedsAStaticFieldAndNoAnnotation() {
    launch(JunitSamples.NotStatic.class);
    launch(JunitSamples.Both.class);
    assertFailures("make its field static", "remove the annotation");
  }

  @Test
  void anUnmetFaultGetsAWarningAlsoInAVariant() {
    launch(JunitSamples.Unmet.class);
    assertThat(passed).hasSize(2);
    assertThat(warnings).hasSize(2).allMatch(text -> text.contains("injected-1"));
  }

  @Test
  void theRunOfAFailedTestIsSavedAfterItsTearDown() {
    launch(JunitSamples.Failing.class);
    assertFailures("on purpose");
    assertThat(failures.get(0).getSuppressed())
        .singleElement()
        .asString()
        .contains("The run of the failed test", "repeat: ");
  }

  private void assertPasses(int tests, Class<?> sample) {
    launch(sample);
    assertThat(failures).isEmpty();
    assertThat(warnings).isEmpty();
    assertThat(passed).hasSize(tests);
  }

  private void assertFailures(String... messages) {
    assertThat(failures)
        .zipSatisfy(
            List.of(messages), (failure, text) -> assertThat(failure).hasMessageContaining(text));
  }

  private void launch(Class<?> sample) {
    String parallel = "junit.jupiter.execution.parallel.";
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectClass(sample))
            .configurationParameter(
                "junit.jupiter.conditions.deactivate", "org.junit.*DisabledCondition")
            .configurationParameter(
                "junit.jupiter.testmethod.order.default", MethodOrderer.MethodName.class.getName())
            .configurationParameter(parallel + "enabled", "true")
            .configurationParameter(parallel + "config.strategy", "fixed")
            .configurationParameter(parallel + "config.fixed.parallelism", "4")
            .build();
    LauncherFactory.create().execute(request, new Results());
  }

  private final class Results implements TestExecutionListener {
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
      result.getThrowable().ifPresent(failures::add);
      if (test.isTest() && result.getThrowable().isEmpty()) {
        passed.add(test.getDisplayName());
      }
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
      warnings.add(entry.getKeyValuePairs().get("cascade.unmetFault"));
    }
  }
}

package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Suppliers;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.models.jvm.JvmConfig.Classes;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stall holds one thread where it synchronizes, and so shows races. */
@OnLinux
@Tag("incident")
class StallScenarioTest {
  private static final String PLACES = EverydayPrograms.Places.class.getName();

  private static Emulation app(String method) {
    return EverydayPrograms.system(EverydayPrograms.program("app", 1, method));
  }

  private static FaultSearchAssert search(String method) {
    return EmulationAssertions.assertThat(app(method)).under(FaultKind.stalls());
  }

  private static RunResult stalled(String place, Classes classes) {
    return EverydayPrograms.system(
            EverydayPrograms.program("app", 1, "visitEachPlace").classes(classes))
        .with(
            DrawnSteps.adding(
                List.of(
                    "{at: 1s, action: thread-stall, target: app, place: '%s.%s', hold: 70ms}"
                        .formatted(PLACES, place))))
        .run();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "block",
        "method",
        "lock",
        "subclass",
        "volatileField",
        "map",
        "queue",
        "wrapper",
        "systemCall"
      })
  void holdsAThreadAtEachKindOfPlace(String place) {
    for (Classes classes : List.of(Classes.FRESH, Classes.SHARED)) {
      assertThat(EverydayPrograms.results(stalled(place, classes))).containsExactly("70 ms");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"plainMap", "plainField", "early", "blo", "block:1"})
  void missesPlainCodeAndStaticInitializers(String place) {
    for (Classes classes : List.of(Classes.FRESH, Classes.SHARED)) {
      RunResult run = stalled(place, classes);

      assertThat(EverydayPrograms.results(run)).containsExactly("0 ms");
      assertThat(run.findings().missedFaults())
          .singleElement()
          .asString()
          .contains("no thread synchronized at its place");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "oversell, oversold, decrementAndGet, sellAtomically",
    "lockInAnyOrder, Deadlock, (end-of-)?synchronized, lockInOneOrder",
    "bookAfterALook, sold twice, put, bookIfAbsent",
    "appendInTwoWrites, records are mixed, write, appendUnderALock"
  })
  void findsARaceButNotInItsMendedTwin(String buggy, String symptom, String call, String mended) {
    Counterexample found = search(buggy).failsIn(50);

    assertThat(
            Programs.failureOf(
                () -> search(buggy).holdsWith(found.seed(), found.faults().toArray(String[]::new))))
        .contains(symptom)
        .containsPattern(
            "stall of the thread \"request-.\" of app-1 at %s in EverydayPrograms\\S+\\(EverydayPrograms.java:\\d+\\); meanwhile \"request-.\" passed"
                .formatted(call));
    assertThat(found.faults()).hasSize(1);
    search(mended).holdsIn(Math.max(10, found.runs()));
  }

  @Test
  void findsARaceThatOnlyTheFirstVisitHas() {
    assertThat(search("initializeLazily").failsIn(100).faults())
        .singleElement()
        .asString()
        .contains("/instance");
  }

  @Test
  void drawnStallsRepeatAsStepsWithFreshClasses() {
    JvmProgram program = EverydayPrograms.program("app", 2, "sellAtomically");
    ScenarioPatch faults =
        ScenarioPatch.EMPTY.set("survives", FaultSpace.of(FaultKind.stalls(), FaultKind.kills()));
    List<DrawnFault> all = new ArrayList<>();
    for (int seed = 1; seed <= 12; seed++) {
      RunResult drawn =
          EverydayPrograms.system(program.classes(Classes.SHARED))
              .with(faults)
              .withSeed(seed)
              .run();
      List<String> steps =
          drawn.findings().checks().drawn().stream().map(DrawnFault::yaml).toList();
      RunResult written =
          EverydayPrograms.system(program)
              .with(ScenarioPatch.EMPTY.set("survives", "{draw: false}"))
              .with(DrawnSteps.adding(steps))
              .withSeed(seed)
              .run();
      all.addAll(drawn.findings().checks().drawn());

      assertThat(written.recording().traceHash())
          .as("seed %d", seed)
          .isEqualTo(drawn.recording().traceHash());
      assertThat(DrawnSteps.of(written.scenario())).map(DrawnFault::yaml).isEqualTo(steps);
    }
    assertThat(all)
        .filteredOn(one -> one.kind() == FaultKind.Type.THREAD_STALL)
        .isNotEmpty()
        .allMatch(
            one ->
                one.at()
                        .plus(one.length())
                        .plusNanos(one.amount())
                        .compareTo(Duration.ofSeconds(18))
                    <= 0);
  }

  @Test
  void placesThatHoldNobodyChangeNoRun() {
    RunResult with =
        app("sellAtomically")
            .with(
                DrawnSteps.adding(
                    List.of("{at: 1s, action: thread-stall, target: app, place: a.b, hold: 1s}")))
            .run();

    assertThat(with.recording().traceHash())
        .isEqualTo(app("sellAtomically").run().recording().traceHash());
  }

  private static RunResult stalledOften(String method, String place) {
    return app(method)
        .with(
            DrawnSteps.adding(
                List.of(
                    "{at: 1s, action: thread-stall, target: app, place: '%s%s', hold: 70ms, count: 16}"
                        .formatted(EverydayPrograms.class.getName(), place))))
        .run();
  }

  @Test
  void showsTheCauseOfAnAssertionAndAStallThatMetNothing() {
    assertThat(
            Programs.failureOf(
                () ->
                    search("failWithACause")
                        .holdsWith(
                            1,
                            "{at: 0s, action: thread-stall, target: app, place: a.b, hold: 1s}")))
        .contains("caused by java.lang.NumberFormatException", "which met nothing");
  }

  static final class WithLibrary {
    static void supplies() throws InterruptedException {
      Thread.sleep(2000);
      var unused = Suppliers.memoize(() -> 1).get();
      Thread.sleep(100);
      throw new AssertionError();
    }
  }

  @Test
  void namesTheCallersOfAPlaceInALibrary() {
    var search =
        EmulationAssertions.assertThat(
                Programs.emulation(Programs.of(1, WithLibrary.class, "supplies")))
            .under();
    String place = Suppliers.class.getName() + "$NonSerializableMemoizingSupplier.get";

    assertThat(
            Programs.failureOf(
                () ->
                    search.holdsWith(
                        1,
                        "{at: 1s, action: thread-stall, target: app, place: %s, hold: 10ms}"
                            .formatted(place))))
        .containsIgnoringWhitespaces("called by StallScenarioTest$WithLibrary.supplies:");
  }

  @Test
  void stallsOfALoopDoNotAddUp() {
    assertThat(EverydayPrograms.results(stalledOften("countInALoop", ".countInALoop")))
        .containsExactly("70 ms");
  }

  @Test
  void sparesAThreadThatLoadsAClass() {
    RunResult run = stalledOften("loadAPlugIn", "$PlugInLoader.findClass");

    assertThat(EverydayPrograms.results(run)).containsExactly("String");
    assertThat(run.findings().missedFaults()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"5, 1000", "1000, 5"})
  void keepsToItsLimits(int upTo, int longest) {
    FaultKind brief =
        FaultKind.stalls().upTo(Duration.ofMillis(upTo)).longest(Duration.ofMillis(longest));
    List<DrawnFault> drawn =
        app("sellAtomically")
            .with(ScenarioPatch.EMPTY.set("survives", FaultSpace.of(brief)))
            .run()
            .findings()
            .checks()
            .drawn();

    assertThat(drawn)
        .isNotEmpty()
        .allMatch(
            one ->
                one.amount() <= 5_000_000
                    && one.aim().count() == 1
                    && one.length().toMillis() <= longest);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "place: sell, hold: 1s | needs a class and a method",
        "place: 'a.b:x', hold: 1s | needs a class and a method",
        "place: a.b, hold: 0s | must be positive",
        "place: a.b, hold: 1s, count: 0 | must range from 1 to 1000",
        "place: a.b, hold: 1s, afterEffects: 0 | can begin inside a turn"
      })
  void rejectsBadSteps(String keys, String message) {
    assertThatThrownBy(
            () ->
                app("oversell")
                    .with(
                        DrawnSteps.adding(
                            List.of("{at: 1s, action: thread-stall, target: app, " + keys + "}"))))
        .hasMessageContaining(message);
  }
}

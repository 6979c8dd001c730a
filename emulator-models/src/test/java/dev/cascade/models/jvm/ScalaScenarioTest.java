package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The code of real Scala compilers; {@link HandleProbes} makes the same calls from Java. */
@OnLinux
@Tag("long")
class ScalaScenarioTest {
  @ParameterizedTest
  @ValueSource(strings = {"2.13.15", "3.3.6", "3.8.1"})
  void eachProcessHasItsOwnObjectsAndLazyValues(String version) throws Exception {
    String library = ScalaCompiler.jars(version);
    JvmProgram program =
        JvmProgram.of("app", 2)
            .main("Statics")
            .jars(ScalaCompiler.compile(version, "scala/Statics.scala", library), library);

    for (JvmConfig.Classes classes : JvmConfig.Classes.values()) {
      assertThat(Probes.results(program.classes(classes)))
          .as("with %s classes", classes)
          .hasSize(2)
          .containsOnly("111 true true 2 true true 4");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.12.20", "2.13.15", "3.8.1"})
  void assertionInAFutureIsAViolationUnlessItIsCollected(String version) throws Exception {
    String library = ScalaCompiler.jars(version);
    JvmProgram program =
        JvmProgram.of("app", 1)
            .jars(ScalaCompiler.compile(version, "scala/Futures.scala", library), library);
    List<String> swallowing =
        List.of(
            "apply",
            "map",
            "foreach",
            "ready",
            "sequence",
            "promise",
            "recoverOther",
            "recoverOtherWith",
            "andThenOther",
            "rethrow");
    List<String> collecting =
        List.of(
            "result",
            "resultInTry",
            "onComplete",
            "recover",
            "recoverWith",
            "recoverLater",
            "transform",
            "andThen",
            "projection",
            "value",
            "sequenceResult");

    assertThat(Stream.concat(swallowing.stream(), collecting.stream()))
        .filteredOn(
            way -> Programs.emulation(program.main("Futures", way)).run().verdict() == Verdict.FAIL)
        .isEqualTo(swallowing);
  }
}

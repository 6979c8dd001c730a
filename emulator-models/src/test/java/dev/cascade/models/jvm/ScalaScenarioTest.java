package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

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
}

package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.Installation;
import org.junit.jupiter.api.Test;

class LibraryClashTest {
  private static <T extends Throwable> T metBy(String type, T error) {
    error.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement("java.lang.ClassLoader", "loadClass", null, 1),
          new StackTraceElement(type, "run", null, 1)
        });
    return error;
  }

  private static String textOf(Throwable error) {
    return LibraryClash.in(error).orElseThrow().replaceAll("\\s+", " ");
  }

  @Test
  void missingClassNamesTheJarOfItsLibraryAndTheCure() {
    Error error = metBy("org.apache.pekko.actor.Props", new NoClassDefFoundError("scala/Absent"));

    assertThat(textOf(new IllegalStateException(error)))
        .containsPattern(
            "does not fit \\(scala-library-[\\d.]+jar\\)\\. Cascade needs Scala 2\\.13")
        .contains("Surefire execution", "NoClassDefFoundError: scala/Absent");
  }

  @Test
  void clashIsNotBlamedOnTheJvm() {
    assertThat(Installation.unfit(new NoClassDefFoundError("scala/Absent")))
        .hasMessageContaining("scala-library-")
        .hasMessageNotContaining("HotSpot");
  }

  @Test
  void fieldWithoutAClassNamesAllJarsOfTheLibraryThatUsesIt() {
    Error error = metBy("com.fasterxml.jackson.databind.ObjectMapper", new NoSuchFieldError("ALL"));

    assertThat(textOf(error))
        .contains("jackson-databind-", "jackson-core-", "jackson-annotations-");
  }

  @Test
  void refusalOfMixedModulesByPekkoIsAClash() {
    Exception mixed = metBy("org.apache.pekko.util.ManifestInfo", new IllegalStateException("Mix"));

    assertThat(textOf(mixed)).contains("pekko-actor_2.13-", "pekko-actor-typed_2.13-");
  }

  @Test
  void errorsOfOtherCodeOrOtherLibrariesAreNone() {
    assertThat(LibraryClash.in(metBy("com.example.Shop", new NoClassDefFoundError("scala/Absent"))))
        .isEmpty();
    assertThat(LibraryClash.in(new NoClassDefFoundError("com/example/Absent"))).isEmpty();
    assertThat(LibraryClash.in(new IllegalStateException("scala.Option"))).isEmpty();
  }
}

package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mockito inside a program cannot attach its agent, and works without it. */
@OnLinux
@Tag("long")
class MockingProgramScenarioTest {
  private static final Map<String, String> REMEDY =
      Map.of(
          "org.mockito.plugins.MockMaker",
          "mock-maker-subclass",
          "org.mockito.plugins.MemberAccessor",
          "member-accessor-reflection");

  private final JvmProgram program = JvmProgram.of("app", 1).main("Mocking");

  @ParameterizedTest
  @ValueSource(strings = {"false", "true"})
  void refusalNamesTheRemedy(String attachesItself) throws Exception {
    JvmProgram attaching =
        program
            .jars(RealSystems.classPath("mockito"))
            .property("jdk.attach.allowAttachSelf", attachesItself);

    assertThat(Probes.run(attaching).end().failure().message())
        .contains(REMEDY.keySet())
        .contains(REMEDY.values());
  }

  @Test
  void remedyWorks(@TempDir Path resources) throws Exception {
    Path folder = Files.createDirectory(resources.resolve("mockito-extensions"));
    for (String file : REMEDY.keySet()) {
      Files.writeString(folder.resolve(file), REMEDY.get(file));
    }
    String[] jars = RealSystems.classPath("mockito");
    JvmProgram mended = program.jars(resources.toString(), jars[0], jars[1]);

    for (JvmConfig.Classes classes : JvmConfig.Classes.values()) {
      assertThat(Probes.results(mended.classes(classes))).containsExactly("7");
    }
  }
}

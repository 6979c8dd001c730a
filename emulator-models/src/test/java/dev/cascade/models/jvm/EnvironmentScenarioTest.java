package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@OnLinux
class EnvironmentScenarioTest {
  static final class Apps {
    static void variables() throws Exception {
      new ProcessBuilder().environment().put("OF_CHILD", "1");
      printNames(System.getenv());
      printNames(new ProcessBuilder().environment());
      for (String name : List.of("theEnvironment", "theUnmodifiableEnvironment")) {
        Field field = Class.forName("java.lang.ProcessEnvironment").getDeclaredField(name);
        field.setAccessible(true);
        printNames((Map<?, ?>) field.get(null));
      }
      System.out.println(
          System.getenv("CITY")
              + " "
              + System.getenv("PATH")
              + " "
              + new File(System.getenv("HOME")).isDirectory()
              + " "
              + new File("/proc/self/environ").exists());
    }

    static void printNames(Map<?, ?> variables) {
      System.out.println(variables.keySet().stream().map(String::valueOf).sorted().toList());
    }

    public static void main(String[] arguments) throws Exception {
      String.class.getDeclaredField("value").setAccessible(true);
      System.out.println(
          List.of("a", "b", "c", "d", "e").stream().map(System::getProperty).toList());
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyRouteShowsOnlyTheProgramsVariables(JvmConfig.Classes classes) {
    List<String> log =
        Programs.log(
            Programs.of(1, Apps.class, "variables")
                .classes(classes)
                .opens("java.base/java.lang")
                .environment("CITY", "Łódź")
                .environment("PATH", "/opt"));

    assertThat(log).filteredOn("app-1 [CITY, HOME, PATH]"::equals).hasSize(4);
    assertThat(log).contains("app-1 Łódź /opt true false");
  }

  @Tag("incident")
  @Test
  void optionsApplyAsInARealJvm() throws Exception {
    Map<String, String> variables = new TreeMap<>();
    variables.put("JAVA_TOOL_OPTIONS", " -Da='x  y'=\"it's\"\t-Db=1 -Dc=1 -Dd=1 -De");
    variables.put("JDK_JAVA_OPTIONS", "-Db=2 -Dc=2 --add-opens java.base/java.lang=ALL-UNNAMED");
    variables.put("_JAVA_OPTIONS", "-Dd=4");
    ProcessBuilder real =
        RealJvm.command(System.getProperty("java.class.path"), "-Dc=3 -Dd=3", Apps.class.getName());
    real.environment().putAll(variables);
    JvmProgram program =
        JvmProgram.of("app", 1).main(Apps.class).property("c", "3").property("d", "3");
    for (var one : variables.entrySet()) {
      program = program.environment(one.getKey(), one.getValue());
    }

    assertThat(RealJvm.outputOf(real.start())).containsExactly("[x  y=it's, 2, 3, 4, ]");
    assertThat(Programs.log(program)).contains("app-1 [x  y=it's, 2, 3, 4, ]");
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -Da=1 -javaagent:tracer.jar, can have no agent",
    "_JAVA_OPTIONS, -Xmx1g, (-Xmx1g) in _JAVA_OPTIONS",
    "JDK_JAVA_OPTIONS, @options, (@options)",
    "JAVA_TOOL_OPTIONS, -Da=\"b, not closed",
    "JAVA_TOOL_OPTIONS, --add-opens=a/b=ALL-UNNAMED, no package",
    "A=B, C, in its name"
  })
  void variableWithoutItsEffectIsRefused(String name, String value, String words) {
    assertThatThrownBy(
            () ->
                Programs.emulation(
                    Programs.of(1, Apps.class, "variables").environment(name, value)))
        .hasMessageContaining(words);
  }
}

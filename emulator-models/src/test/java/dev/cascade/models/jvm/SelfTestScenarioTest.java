package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.Installation;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.run.RunResult;
import dev.cascade.run.UnsupportedScenarioException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A JVM that does not fit is refused before a program starts. Each case needs a new JVM. */
@OnLinux
@Tag("incident")
class SelfTestScenarioTest {
  public static final class MissingTarget {
    @Hook(at = Hook.At.INSTEAD, of = "java/lang/System.sundial")
    public static long sundial() {
      return 0;
    }
  }

  static final class App {
    public static void main(String[] arguments) {
      System.out.println(
          new Object().hashCode() + " " + Math.random() + " " + new Thread(() -> {}));
    }
  }

  /** Changes the installation as its argument says, and prints the outcomes of two runs. */
  static final class Trial {
    public static void main(String[] change) throws ReflectiveOperationException {
      Field all = Installation.class.getDeclaredField("HOOKS");
      Field isTried = SelfTest.class.getDeclaredField("isTried");
      Method require = Installation.class.getDeclaredMethod("require", List.class);
      AccessibleObject.setAccessible(new AccessibleObject[] {all, isTried, require}, true);
      List<Object> hooks = new ArrayList<>((List<?>) all.get(null));
      switch (change[0]) {
        case "untested" -> isTried.set(null, true);
        case "missing" -> hooks.add(MissingTarget.class);
        default -> hooks.removeIf(type -> ((Class<?>) type).getName().contains(change[0]));
      }
      try {
        require.invoke(null, hooks);
      } catch (InvocationTargetException refused) {
        // Each run must say so again.
      }
      for (int i = 0; i < 2; i++) {
        try {
          RunResult run = Programs.emulation(JvmProgram.of("app", 1).main(App.class)).run();
          System.out.println(
              run.verdict() + " " + run.recording().traceHash() + run.recording().log());
        } catch (UnsupportedScenarioException refused) {
          System.out.println(refused.getMessage().replaceAll("\\s+", " "));
        }
      }
      System.exit(0);
    }
  }

  private static void assertRefused(String option, String change, String reason) throws Exception {
    assertThat(RealJvm.run(option, Trial.class, change))
        .hasSize(2)
        .allSatisfy(line -> assertThat(line).contains("cannot run in this JVM", reason));
  }

  @ParameterizedTest
  @CsvSource({"missing, lacks java/lang/System.sundial", ".disk., a file is not emulated"})
  void refusesAJvmThatDoesNotFit(String change, String reason) throws Exception {
    assertRefused("-ea", change, reason);
    assertThat(Path.of(SelfTestProgram.FILE).getParent()).doesNotExist();
  }

  @Test
  void refusesAJvmWithoutAgents() throws Exception {
    assertRefused("-XX:-EnableDynamicAgentLoading", "nothing", "loads no agent");
  }

  @Test
  @Tag("long")
  void changesNoLaterRun() throws Exception {
    assertThat(RealJvm.run("-ea", Trial.class, "nothing"))
        .allMatch(line -> line.startsWith("PASS"))
        .hasSize(2)
        .isEqualTo(RealJvm.run("-ea", Trial.class, "untested"));
  }
}

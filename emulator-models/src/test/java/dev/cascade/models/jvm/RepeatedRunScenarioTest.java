package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program's output depends neither on earlier runs nor on the real machine. */
@OnLinux
@Tag("incident")
class RepeatedRunScenarioTest {
  private static final List<JvmConfig.Classes> RUNS =
      List.of(
          JvmConfig.Classes.FRESH,
          JvmConfig.Classes.FRESH,
          JvmConfig.Classes.SHARED,
          JvmConfig.Classes.SHARED);

  static final class Runs {
    public static void main(String[] arguments) {
      PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
      for (int i = 0; i < RUNS.size(); i++) {
        for (String line : logOf(RUNS.get(i))) {
          out.println(i + ":" + line);
        }
      }
    }
  }

  private static List<String> logOf(JvmConfig.Classes classes) {
    List<String> lines = Collections.synchronizedList(new ArrayList<>());
    assertThat(
            Probes.run(
                    JvmProgram.of("app", 1)
                        .main(BroadProgram.class)
                        .classes(classes)
                        .logging(lines::add))
                .end()
                .failure())
        .isNull();
    return lines;
  }

  @Test
  void firstAndLaterRunsOnAnotherMachinePrintTheSame() throws Exception {
    List<String> here = logOf(JvmConfig.Classes.FRESH);
    assertThat(here).anyMatch(line -> line.endsWith("[done]"));
    int cores = Runtime.getRuntime().availableProcessors() == 1 ? 16 : 1;
    List<String> there =
        RealJvm.run(
            "-Duser.language=tr -Duser.country=TR -Duser.timezone=Asia/Kathmandu -Dfile.encoding=ISO-8859-9 -Xmx300m -XX:ActiveProcessorCount="
                + cores,
            Runs.class);

    for (int i = 0; i < RUNS.size(); i++) {
      String prefix = i + ":";
      assertThat(
              there.stream()
                  .filter(line -> line.startsWith(prefix))
                  .map(line -> line.substring(prefix.length())))
          .as("run %d, with %s classes", i + 1, RUNS.get(i))
          .containsExactlyElementsOf(here);
    }
  }
}

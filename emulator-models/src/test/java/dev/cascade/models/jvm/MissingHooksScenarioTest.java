package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.run.Checks;
import dev.cascade.run.RunResult;
import java.lang.instrument.ClassFileTransformer;
import java.net.HttpCookie;
import java.security.ProtectionDomain;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The agent does not see a class that one of its transformers loads (issue 85). */
@OnLinux
@Tag("incident")
class MissingHooksScenarioTest {
  /** Reads the clock through a class of the JDK that nothing else here loads. */
  static final class App {
    public static void main(String[] arguments) throws InterruptedException {
      HttpCookie cookie = new HttpCookie("name", "value");
      cookie.setMaxAge(30);
      Thread.sleep(40_000);
      if (!cookie.hasExpired()) {
        throw new AssertionError("real clock");
      }
    }
  }

  /** Lets a transformer load a class in the first and the third of four runs. */
  static final class Trial implements ClassFileTransformer {
    private final String needed;

    Trial(String needed) {
      this.needed = needed;
    }

    @Override
    public byte @Nullable [] transform(
        @Nullable ClassLoader loader,
        @Nullable String name,
        @Nullable Class<?> loaded,
        ProtectionDomain domain,
        byte[] file) {
      if (name != null && name.endsWith("Test$App")) {
        var unused = Internals.type(needed);
      }
      return null;
    }

    public static void main(String[] classes) {
      JvmProgram program = JvmProgram.of("app", 1).main(App.class);
      for (String needed : classes) {
        Internals.AGENT.addTransformer(new Trial(needed));
        for (int i = 0; i < 2; i++) {
          RunResult run = Programs.emulation(program).run();
          RunFailure failure = run.end().failure();
          boolean isRefused =
              CannotEmulateException.caused(failure)
                  && run.firstViolation(Checks.ASSERTIONS) == null;
          System.out.println(
              failure != null && isRefused
                  ? failure.message().replaceAll("\\s+", " ")
                  : run.verdict());
        }
      }
      System.exit(0);
    }
  }

  @Test
  void refusesOnlyTheRunInWhichAClassLacksItsHooks() throws Exception {
    List<String> outcomes =
        RealJvm.run("-ea", Trial.class, "java/net/HttpCookie", "java/util/Timer");

    assertThat(outcomes)
        .satisfiesExactly(
            falseFind ->
                assertThat(falseFind).contains("(java.net.HttpCookie) without Cascade's hooks"),
            next -> assertThat(next).startsWith("PASS"),
            pass -> assertThat(pass).contains("(java.util.Timer) without Cascade's hooks"),
            next -> assertThat(next).startsWith("PASS"));
  }
}

package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.text.Wrapping;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnLinux
@SuppressWarnings("restricted")
class MissingLibraryScenarioTest {
  static final class Codec {
    static {
      System.loadLibrary("squeeze");
    }

    static void use() {}
  }

  static final class Apps {
    static native void compress();

    static void probe(Runnable load) {
      try {
        load.run();
      } catch (Throwable missing) {
        System.out.println("falls back");
      }
    }

    static void ownHandler() {
      Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> System.exit(0));
      new Thread(() -> Codec.use()).start();
    }

    static void wrapped() {
      CompletableFuture.runAsync(() -> Codec.use()).join();
    }

    static void inFuture() {
      Executors.newFixedThreadPool(1).submit(() -> Codec.use());
    }

    static void secondUse() {
      probe(() -> Codec.use());
      probe(() -> System.loadLibrary("optional"));
      Codec.use();
    }

    static void nativeMethod() {
      probe(() -> System.loadLibrary("squeeze"));
      compress();
    }

    static void workerGivesUp() {
      new Thread(
              () -> {
                try {
                  Codec.use();
                } catch (Throwable any) {
                  System.out.println("stops");
                }
              })
          .start();
    }

    static void namedFallback() {
      new Thread(
              () -> {
                try {
                  Codec.use();
                } catch (UnsatisfiedLinkError missing) {
                  System.out.println("falls back");
                }
              })
          .start();
    }

    static void deepFallback() {
      new Thread(
              () -> {
                probe(() -> Codec.use());
                throw new IllegalStateException("unrelated");
              })
          .start();
    }

    static void collectedFallback() {
      probe(Apps::wrapped);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ownHandler", "wrapped", "inFuture", "secondUse", "nativeMethod", "workerGivesUp"})
  void threadThatEndsWithoutItsLibraryRefusesTheRun(String name) {
    for (JvmConfig.Classes classes : JvmConfig.Classes.values()) {
      RunFailure failure =
          Programs.emulation(Programs.of(1, Apps.class, name).classes(classes))
              .run()
              .end()
              .failure();

      assertThat(CannotEmulateException.caused(failure)).as("%s: %s", classes, failure).isTrue();
      assertThat(failure.message().replaceAll("\\s+", " "))
          .contains("native library (squeeze)", "Maybe a setting");
    }
  }

  @Test
  void refusalIsWrappedOnce() {
    var search =
        EmulationAssertions.assertThat(Programs.emulation(Programs.of(1, Apps.class, "wrapped")))
            .under();

    List<String> reason =
        catchThrowable(() -> search.holdsWith(1))
            .getMessage()
            .lines()
            .skip(1)
            .takeWhile(line -> !line.strip().startsWith("at "))
            .toList();
    assertThat(reason)
        .hasSizeGreaterThan(1)
        .isEqualTo(Wrapping.of("  " + String.join(" ", reason).strip().replaceAll(" +", " "), 4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"namedFallback", "deepFallback", "collectedFallback"})
  void fallbackRuns(String name) {
    assertThat(Programs.log(Programs.of(1, Apps.class, name))).contains("app-1 falls back");
  }
}

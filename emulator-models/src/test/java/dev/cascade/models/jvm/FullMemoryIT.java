package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.RunFailure;
import dev.cascade.run.Emulation;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunResult;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Fills the memory of another JVM several times, so each run must also free it again. */
@OnLinux
class FullMemoryIT {
  static final class Apps {
    static final List<Object> KEPT = new ArrayList<>();
    static Object[] chain;

    static void leak() throws InterruptedException {
      for (int i = 1; ; i++) {
        chain = new Object[] {chain, new long[64]};
        if (i % 1000 == 0) {
          Thread.sleep(1);
        }
      }
    }

    static void direct() {
      while (true) {
        KEPT.add(ByteBuffer.allocateDirect(8 << 20));
      }
    }

    static void inFuture() {
      new FutureTask<>(() -> new long[1 << 28]).run();
    }

    static void caught() {
      try {
        KEPT.add(new long[1 << 28]);
      } catch (Throwable any) {
        System.out.println("goes on");
      }
    }

    static void soft() {
      while (true) {
        KEPT.add(new SoftReference<>(new byte[50_000]));
      }
    }

    static void ownLimit() {
      new Thread(
              () -> {
                throw new OutOfMemoryError("The pool is empty.");
              })
          .start();
    }
  }

  public static void main(String[] names) {
    for (String name : names) {
      for (JvmConfig.Classes classes : JvmConfig.Classes.values()) {
        print(Programs.emulation(Programs.of(1, Apps.class, name).classes(classes)));
      }
    }
    print(
        Programs.emulation(Programs.of(1, Apps.class, "ownLimit"))
            .listener(
                new RunListener() {
                  @Override
                  public void onProgress(Progress progress) {
                    Apps.KEPT.add(new long[1 << 28]);
                  }
                }));
  }

  private static void print(Emulation emulation) {
    RunResult run = emulation.run();
    RunFailure failure = run.end().failure();
    System.out.println(
        failure == null
            ? "ends"
            : run.verdict() + " " + failure.kind() + " " + failure.message().replace('\n', ' '));
  }

  @Test
  void realLackOfMemoryEndsTheRunWithoutAVerdict() throws Exception {
    List<String> lines =
        RealJvm.run(
            "-Xmx128m -XX:+UseSerialGC",
            FullMemoryIT.class,
            "leak",
            "direct",
            "inFuture",
            "caught",
            "soft",
            "ownLimit");

    assertThat(lines.subList(0, 10))
        .allSatisfy(line -> assertThat(line).contains("INCONCLUSIVE MEMORY", "app-1"));
    assertThat(lines.subList(0, 8)).noneMatch(line -> line.contains("soft references"));
    assertThat(lines.subList(8, 10)).allMatch(line -> line.contains("soft references"));
    assertThat(lines.subList(10, 12)).containsOnly("ends");
    assertThat(lines.get(12)).as("in the engine's thread").contains("INCONCLUSIVE MEMORY", "app-1");
  }
}

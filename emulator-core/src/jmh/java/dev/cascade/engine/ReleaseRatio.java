package dev.cascade.engine;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Measures the messages of {@link GossipWorld} in several builds, for {@code .ci/message-speed}.
 * Each build has a class loader. They take turns in short rounds, so that other load hits all
 * alike. The time is the CPU time of Java's threads, without compiler and collector.
 */
public final class ReleaseRatio {
  private static final int WARM_UP = 25;
  private static final int ROUNDS = 31;
  private static final int MESSAGES = 100_000;

  private ReleaseRatio() {}

  private record Build(String name, ClassLoader loader) {
    IntConsumer start(int hosts) throws ReflectiveOperationException {
      Thread.currentThread().setContextClassLoader(loader);
      return loader
          .loadClass("dev.cascade.engine.ReleaseSide")
          .asSubclass(IntConsumer.class)
          .getConstructor(int.class)
          .newInstance(hosts);
    }
  }

  /** Takes a name and a class path for each build; the first build is the baseline. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    List<Build> builds = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      builds.add(new Build(arguments[i], loader(arguments[i + 1])));
    }
    System.out.println(" hosts     ns  median (quartiles)   trace hash        checkout");
    compare(builds, 1_000);
    compare(builds, 10_000);
  }

  private static ClassLoader loader(String path) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : path.split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new));
  }

  private static void compare(List<Build> builds, int hosts) throws ReflectiveOperationException {
    List<IntConsumer> sides = new ArrayList<>();
    for (Build build : builds) {
      sides.add(build.start(hosts));
    }
    double[][] nanos = measure(sides);
    double[] baseline = nanos[0].clone();
    for (int side = 0; side < sides.size(); side++) {
      double[] ratios = new double[ROUNDS];
      for (int round = 0; round < ROUNDS; round++) {
        ratios[round] = nanos[side][round] / baseline[round];
      }
      Arrays.sort(ratios);
      Arrays.sort(nanos[side]);
      System.out.printf(
          "%6d %6.0f  %.2f (%.2f to %.2f)  %s  %s%n",
          hosts,
          nanos[side][ROUNDS / 2],
          ratios[ROUNDS / 2],
          ratios[ROUNDS / 4],
          ratios[ROUNDS * 3 / 4],
          ((Supplier<?>) sides.get(side)).get(),
          builds.get(side).name());
    }
  }

  /** Returns the nanoseconds of a message, by side and round. */
  private static double[][] measure(List<IntConsumer> sides) {
    double[][] nanos = new double[sides.size()][ROUNDS];
    for (int round = -WARM_UP; round < ROUNDS; round++) {
      for (int side = 0; side < sides.size(); side++) {
        long before = cpuNanos();
        sides.get(side).accept(MESSAGES);
        if (round >= 0) {
          nanos[side][round] = (double) (cpuNanos() - before) / MESSAGES;
        }
      }
    }
    return nanos;
  }

  private static long cpuNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long sum = 0;
    for (long id : threads.getAllThreadIds()) {
      sum += Math.max(0, threads.getThreadCpuTime(id));
    }
    return sum;
  }
}

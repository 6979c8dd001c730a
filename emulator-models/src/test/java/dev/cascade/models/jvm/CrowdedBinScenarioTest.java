package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.hook.Internals;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A writer of a ConcurrentHashMap waits for the readers of its bin once that is a tree. In the
 * JDK's global tables, such as that of method types, a reader may belong to a parallel run.
 */
@OnLinux
class CrowdedBinScenarioTest {
  /** All keys have one hash code. */
  static final class Table {
    static final Map<Object, Integer> MAP = new ConcurrentHashMap<>();
    static final Object KEY = keyOf(7);

    /** The first tells that the program is about to fill the second. */
    static final List<Map<Integer, Integer>> EMPTY =
        List.of(new ConcurrentHashMap<>(), new ConcurrentHashMap<>());

    static {
      for (int i = 0; i < 32; i++) {
        MAP.put(keyOf(i), i);
      }
    }

    private Table() {}

    private static Object keyOf(int number) {
      return List.of(number, -31 * number);
    }

    /** Stays inside the bin while it does some work. */
    static void read(Runnable work) {
      var unused = MAP.get(new SlowKey(work));
    }
  }

  private record SlowKey(Runnable work) {
    @Override
    public int hashCode() {
      return Table.KEY.hashCode();
    }

    @Override
    public boolean equals(Object other) {
      work.run();
      return true;
    }
  }

  static final class Apps {
    static void fillsTheEmptyMapOfTheTest() throws Exception {
      var field =
          Driver.class.getClassLoader().loadClass(Table.class.getName()).getDeclaredField("EMPTY");
      field.setAccessible(true);
      @SuppressWarnings("unchecked")
      var maps = (List<Map<Integer, Integer>>) field.get(null);
      maps.getFirst().put(1, 1);
      long began = System.nanoTime();
      maps.getLast().put(1, 1);
      System.out.println("waited " + (System.nanoTime() - began) / 1_000_000 + " ms");
    }

    static void writesTheTableOfTheTest() throws Exception {
      var field =
          Driver.class.getClassLoader().loadClass(Table.class.getName()).getDeclaredField("MAP");
      field.setAccessible(true);
      long began = System.nanoTime();
      ((Map<?, ?>) field.get(null)).remove(Table.KEY);
      System.out.println("waited " + (System.nanoTime() - began) / 1_000_000_000);
    }

    static void readsItsOwnAndWritesThatOfTheTest() throws Exception {
      new Thread(() -> Table.read(() -> LockSupport.parkNanos(5_500_000_000L))).start();
      Thread.sleep(1000);
      writesTheTableOfTheTest();
    }

    static void readsAndWrites() throws InterruptedException {
      new Thread(() -> Table.read(() -> LockSupport.parkNanos(5_500_000_000L))).start();
      Thread.sleep(1000);
      long began = System.nanoTime();
      Table.MAP.remove(Table.KEY);
      System.out.println("waited " + (System.nanoTime() - began) / 1_000_000_000);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"writesTheTableOfTheTest", "readsItsOwnAndWritesThatOfTheTest"})
  void readerOutsideTheRunCostsNoEmulatedTime(String program) {
    Table.MAP.put(Table.KEY, 7);
    CompletableFuture<Void> inside = new CompletableFuture<>();
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Runnable untilTheWriterWaits =
        () -> {
          inside.complete(null);
          while (Table.MAP.keySet().stream().anyMatch(Table.KEY::equals) && !ended.isDone()) {
            LockSupport.parkNanos(10_000_000);
          }
          LockSupport.parkNanos(200_000_000); // a writer unlinks its key just before it waits
        };
    new Thread(() -> Table.read(untilTheWriterWaits)).start();
    inside.join();

    try {
      assertThat(Programs.log(Programs.of(1, Apps.class, program))).contains("app-1 waited 0");
    } finally {
      ended.complete(null);
    }
  }

  @Test
  void threadOutsideTheRunThatMakesTheTableCostsNoEmulatedTime() {
    long control = Internals.UNSAFE.objectFieldOffset(ConcurrentHashMap.class, "sizeCtl");
    Internals.UNSAFE.putInt(Table.EMPTY.getLast(), control, -1); // as its initTable does
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              while (Table.EMPTY.getFirst().isEmpty()) {
                LockSupport.parkNanos(10_000_000);
              }
              LockSupport.parkNanos(200_000_000);
              Internals.UNSAFE.putInt(Table.EMPTY.getLast(), control, 0);
            });

    assertThat(Programs.log(Programs.of(1, Apps.class, "fillsTheEmptyMapOfTheTest")))
        .contains("app-1 waited 0 ms");
  }

  @Test
  void readerOfTheSameProcessIsAwaitedInEmulatedTime() {
    assertThat(Programs.log(Programs.of(1, Apps.class, "readsAndWrites")))
        .contains("app-1 waited 4");
  }
}

package dev.cascade.models.jvm;

import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.pauses;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.history.Register;
import dev.cascade.history.SequentialOperation;
import dev.cascade.run.Checks;
import dev.cascade.run.Verdict;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Phaser;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values and failures on their way from a program to its test. */
@OnLinux
class DriverScenarioTest {
  enum Role {
    LEADER {
      @Override
      public String toString() {
        return "leader";
      }
    },
    FOLLOWER
  }

  static final class Money {
    private final long cents;

    Money(long cents) {
      this.cents = cents;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Money that && cents == that.cents;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(cents);
    }
  }

  record Rich(
      int host,
      Set<Role> roles,
      Map<Role, List<Money>> money,
      EnumSet<Role> none,
      SortedSet<String> reversed,
      Optional<Duration> time,
      Map.Entry<String, Role> entry) {
    static Rich of(int host) {
      return new Rich(
          host,
          Set.of(Role.values()),
          Collections.synchronizedMap(new HashMap<>(Map.of(Role.LEADER, List.of(new Money(7))))),
          EnumSet.noneOf(Role.class),
          new TreeSet<>(List.of("a", "b")).descendingSet(),
          Optional.of(Duration.ofMillis(3)),
          Map.entry("k", Role.FOLLOWER));
    }
  }

  record Order(Set<String> set, List<String> seen) {
    Order {
      set = Set.copyOf(set);
    }
  }

  record Box(Object content) {}

  record Add(int counter, int amount) implements SequentialOperation<Integer, Integer> {
    @Override
    public Object object() {
      return counter;
    }

    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Integer next(Integer state) {
      return state + amount;
    }

    @Override
    public Integer result(Integer state) {
      return state + amount;
    }
  }

  /** Its message needs the static fields of its process. */
  static final class OwnException extends RuntimeException {
    static String detail = "unset";

    @Override
    public String getMessage() {
      return detail + " on " + Driver.host();
    }
  }

  static final class Clients {
    static void values() throws InterruptedException {
      Driver.publish(Rich.of(Driver.number()));
      Set<String> set = Set.of("a", "b", "c", "d", "e", "f", "g");
      Driver.publish(new Order(set, List.copyOf(set)));
      Register<Role> register = Register.startingAt(Role.FOLLOWER).named(Driver.host());
      for (int sum = 2; !Driver.isEnding(); sum += 2) {
        Driver.invoke(register.write(Role.LEADER)).ok();
        Driver.invoke(register.read()).ok(Role.LEADER);
        Driver.invoke(new Add(Driver.number(), 2)).ok(sum);
        Thread.sleep(1000);
      }
      Driver.withdraw();
      Thread.sleep(60_000);
    }

    static void lambda() {
      Driver.invoke(Register.startingAt(0).update("increment", n -> n + 1)).ok();
    }

    static void cycle() {
      List<Object> list = new ArrayList<>();
      list.add(list);
      Driver.publish(list);
    }

    static void versionedList() {
      Driver.publish(
          List.of(
              new ArrayList<String>() {
                @Override
                public boolean equals(Object other) {
                  return getClass().isInstance(other) && super.equals(other);
                }

                @Override
                public int hashCode() {
                  return size();
                }
              }));
    }

    static void identity() {
      Driver.publish(new Box(new OwnException()));
    }

    static void storedHash() {
      Driver.publish(new Box(new scala.collection.immutable.HashSet<Role>().incl(Role.LEADER)));
    }

    static void ownCollection() {
      Driver.publish(new ArrayList<String>() {});
    }

    static void thread() {
      Driver.invoke("call").ok(Thread.currentThread());
    }

    static void diesBeforeItsFirstCall() {
      OwnException.detail = "no session";
      System.out.println("connecting");
      new Thread(
              () -> {
                throw new OwnException();
              },
              "client")
          .start();
    }
  }

  static final class Servers {
    static void asserts() {
      Executors.newSingleThreadExecutor()
          .execute(
              () -> {
                throw new AssertionError("two leaders");
              });
    }

    static void assertsInForkJoinPool() throws InterruptedException {
      new ForkJoinPool(1)
          .execute(
              () -> {
                throw new AssertionError("two leaders");
              });
      Thread.sleep(1000);
    }

    static void deadlock() {
      ReentrantLock[] locks = {new ReentrantLock(), new ReentrantLock()};
      Phaser both = new Phaser(2);
      for (int i : new int[] {0, 1}) {
        new Thread(
                () -> {
                  locks[i].lock();
                  both.arriveAndAwaitAdvance();
                  locks[1 - i].lock();
                })
            .start();
      }
    }

    static void badConfiguration() {
      System.err.println("dataDir is not set");
      System.exit(2);
    }

    static void lingers() {
      new java.util.Timer().purge();
      throw new IllegalStateException("no port");
    }

    static void missingJar() {
      throw (Error)
          new NoClassDefFoundError("org/Codec").initCause(new ClassNotFoundException("org.Codec"));
    }
  }

  private static FaultSearchAssert search(String program) {
    boolean isClient =
        Stream.of(Clients.class.getDeclaredMethods())
            .anyMatch(one -> one.getName().equals(program));
    return EmulationAssertions.assertThat(
            Programs.emulation(Programs.of(2, isClient ? Clients.class : Servers.class, program)))
        .under(pauses());
  }

  @Test
  void valuesArriveInTheClassesOfTheTest() {
    search("values")
        .always(
            "equal",
            world ->
                world.current(Rich.class).stream()
                    .allMatch(
                        one ->
                            one.equals(Rich.of(one.host())) && one.reversed().first().equals("b")))
        .always(
            "in order",
            world ->
                world.current(Order.class).stream()
                    .allMatch(one -> List.copyOf(one.set()).equals(one.seen())))
        .atEnd(
            "withdrawn",
            world -> world.ever(Rich.class).size() == 2 && world.current(Rich.class).isEmpty())
        .holdsIn(3);
  }

  @Tag("incident")
  @Test
  void ownOperationFindsACounterThatAKillResets() {
    Counterexample found =
        EmulationAssertions.assertThat(Programs.emulation(Programs.of(1, Clients.class, "values")))
            .under(kills())
            .failsIn(10);

    assertThat(found.violated()).isEqualTo(Checks.LINEARIZABLE);
    assertThat(found.faults()).hasSize(1);
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({
    "lambda, A value (a lambda) cannot be passed",
    "cycle, it has a cycle",
    "versionedList, compares more than its elements",
    "identity, it lacks equals",
    "storedHash, the hash code of an enum",
    "ownCollection, would lose its class",
    "thread, it is no plain value",
    "badConfiguration, Its last lines: dataDir is not set",
    "lingers, never starts. Its main thread threw java.lang.IllegalStateException: no port",
    "missingJar, Maybe a jar is missing?"
  })
  void refusalIsNoFind(String program, String reason) {
    assertThat(Programs.failureOf(() -> search(program).failsIn(3)))
        .contains("A run of the search failed.", reason, "programs.log");
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({
    "asserts, assertions, two leaders",
    "assertsInForkJoinPool, assertions, two leaders",
    "deadlock, no exception, Deadlock: 2 threads",
    "diesBeforeItsFirstCall, no exception, OwnException: no session on app-",
    "diesBeforeItsFirstCall, no exception, Its last lines: connecting"
  })
  void defectIsAFind(String program, String check, String reason) {
    assertThat(Programs.failureOf(() -> search(program).holdsIn(3)))
        .contains("\"" + check + "\" is violated", reason, "programs.log");
  }

  static void givesUp() {
    Driver.inconclusive("The stand-in has no transactions.");
  }

  @Test
  void programCanEndItsRunWithoutAVerdict() {
    var run = Programs.emulation(Programs.of(1, DriverScenarioTest.class, "givesUp")).run();

    assertThat(run.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(run.end().failure().message()).contains("The stand-in has no transactions.");
  }
}

package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestCluster.scenario;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.fault.FaultKind;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A search names the mutable static fields that its unisolated nodes share (issue 85). */
@Slow
@Isolated // reads System.err
class StaticFieldsScenarioTest {
  private static final String PREFIX = StaticFieldsScenarioTest.class.getName() + ".";

  private static class Base {
    static final AtomicLong IDS = new AtomicLong();
  }

  private static final class State extends Base {
    static final Map<String, Integer> STOCK = new ConcurrentHashMap<>();
    static final Map<String, Integer> PRICES = new TreeMap<>(Map.of("tea", 3));
    static final List<List<String>> NESTED = List.of(new ArrayList<>());
    static final int[] CELL = {0};
    static final Random DICE = new Random(7);
    static boolean isOpen;
  }

  @SuppressWarnings("ImmutableEnumChecker") // the subject
  private enum Till {
    INSTANCE;

    int sales;
  }

  private enum Size {
    SMALL,
    LARGE
  }

  private static final class Constants {
    static final Logger LOG = LoggerFactory.getLogger(Constants.class);
    static final EntityTypeKey<String> KEY = EntityTypeKey.create(String.class, "Shop");
    static final Config CONFIG = ConfigFactory.parseString("a = [1]");
    static final ObjectMapper JSON = new ObjectMapper();
    static final Executor POOL = Executors.newSingleThreadExecutor();
    static final List<Object> VALUES =
        List.of(
            TimeUnit.DAYS,
            Map.of(),
            Pattern.compile("a"),
            new int[] {2, 3},
            new SecureRandom(),
            scala.Option.apply(1).toList());
    static final Map<String, Size> TABLE = new TreeMap<>();
    static int limit;

    static {
      fill();
    }

    static void fill() {
      TABLE.put("s", Size.SMALL);
      TABLE.put("l", Size.LARGE);
      limit = 3;
    }
  }

  private static PekkoNodes nodes(int count, Runnable code) {
    return TestCluster.nodes(
        count,
        "pekko.actor.provider = local",
        context -> {
          PekkoNode.current().publish(PekkoNode.current().name());
          code.run();
        });
  }

  private static String warnings(PekkoNodes nodes, Consumer<FaultSearchAssert> search) {
    PrintStream before = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      search.accept(
          EmulationAssertions.assertThat(Emulation.of(scenario(20, nodes)))
              .under(FaultKind.crashes("node"))
              .always("named", world -> !world.current(String.class).contains(""))
              .shrinkingIn(1));
    } finally {
      System.setErr(before);
    }
    return printed.toString(UTF_8).replaceAll("\\s+", " ").replace(PREFIX, "");
  }

  @Test
  void namesEachMutableFieldAlsoIfALaterSearchChangesNothing() {
    PekkoNodes nodes =
        nodes(
            2,
            () -> {
              State.STOCK.put("tea", 1);
              State.PRICES.put("tea", 4);
              State.NESTED.get(0).clear();
              State.CELL[0] = 1;
              State.IDS.set(State.DICE.nextInt());
              Till.INSTANCE.sales = Math.max(1, Till.INSTANCE.sales);
              if (!State.isOpen) {
                State.isOpen = true;
              }
            });

    assertThat(
            List.of(
                warnings(nodes, search -> search.holdsIn(1)),
                warnings(nodes, search -> search.holdsWith(1))))
        .allSatisfy(
            printed ->
                assertThat(printed)
                    .contains(
                        ": Base.IDS, State.CELL, State.DICE, State.NESTED, State.PRICES, State.STOCK, State.isOpen, Till.INSTANCE. ",
                        "name the application by its class"));
  }

  @Test
  void constantsAndAllowedFieldsGiveNoWarning() {
    PekkoNodes nodes =
        nodes(
            2,
            () -> {
              Constants.LOG.debug("{} {}", Constants.KEY, Constants.CONFIG.getIntList("a"));
              Constants.LOG.debug(
                  "{} {}", Constants.VALUES, Constants.JSON.valueToTree(Constants.TABLE).size());
              Constants.POOL.execute(
                  () ->
                      State.IDS.set(
                          switch (Size.values()[0]) {
                            case SMALL -> Constants.limit;
                            case LARGE -> 0;
                          }));
            });

    assertThat(warnings(nodes.allowing(PREFIX + "Base.IDS"), search -> search.holdsIn(2)))
        .doesNotContain("warning");
  }

  @Test
  void oneNodeSharesAFieldOnlyWithItsNextStart() {
    PekkoNodes node = nodes(1, () -> State.STOCK.clear());

    assertThat(warnings(node, search -> search.holdsWith(1))).doesNotContain("warning");
    assertThat(warnings(node, search -> search.holdsIn(3))).contains(": State.STOCK. ");
  }

  @Test
  void falseAlarmComesWithTheField() {
    PekkoNodes nodes = nodes(2, () -> assertThat(State.STOCK.put("lock", 1)).isNull());

    assertThat(
            warnings(
                nodes,
                search ->
                    assertThatThrownBy(() -> search.holdsIn(1)).isInstanceOf(AssertionError.class)))
        .contains(": State.STOCK. ");
  }
}

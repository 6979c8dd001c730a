package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.cascade.engine.LowLevel;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A failure shows what happened to the guilty parcel, and its page has the others (issue 86). */
class EvidenceScenarioTest {
  record Ship(String id) implements WireMessage {}

  record Receipt(String id) implements WireMessage {}

  record Retry(String id) {}

  record Shipped(String id) {}

  /** Sends parcel-N at second N, and again every 200 ms until it has a receipt. */
  static final class Shop extends ProtocolProcess {
    private int count;

    @Override
    protected void onStart() {
      every(ofMillis(1000), "next");
    }

    @Override
    protected void onMessage(Object message) {
      if (message instanceof Receipt receipt) {
        cancel(new Retry(receipt.id()));
        return;
      }
      String id = message instanceof Retry retry ? retry.id() : "parcel-" + ++count;
      env().send(Address.of("depot-1", "depot"), new Ship(id));
      after(ofMillis(200), new Retry(id));
    }
  }

  static final class Depot extends ProtocolProcess {
    @Override
    protected void onMessage(Object message) {
      String id = ((Ship) message).id();
      ((LowLevel) env()).print("packing <" + id + ">");
      env().publish(new Shipped(id));
      env().send(Address.of("shop-1", "shop"), new Receipt(id));
    }
  }

  private static String failure(String... faults) {
    var scenario =
        Scenario.named("parcels")
            .duration(Duration.ofSeconds(1000))
            .entry(Processes.of("shop", 1, Shop::new))
            .entry(Processes.of("depot", 1, Depot::new));
    FaultSearchAssert search =
        assertThat(Emulation.of(scenario))
            .under(pauses())
            .always(
                "once",
                world ->
                    world.ever(Shipped.class).stream().distinct().count()
                        == world.ever(Shipped.class).size());
    return assertThrows(AssertionError.class, () -> search.holdsWith(1, faults)).getMessage();
  }

  record Stock(List<String> ids) {}

  record Spoil(String id) {}

  /** Sends a parcel to both shelves every 100 ms, without retries. */
  static final class Supplier extends ProtocolProcess {
    private int count;

    @Override
    protected void onStart() {
      every(ofMillis(100), "next");
    }

    @Override
    protected void onMessage(Object message) {
      if (++count <= 60) {
        env().send(Address.of("shelf-1", "shelf"), new Ship("parcel-" + count));
        env().send(Address.of("shelf-2", "shelf"), new Ship("parcel-" + count));
      }
    }
  }

  /** Keeps parcels, but drops one that no other follows within 250 ms. */
  static final class Shelf extends ProtocolProcess {
    private final List<String> ids = new ArrayList<>();

    @Override
    protected void onMessage(Object message) {
      if (message instanceof Ship ship) {
        ids.forEach(id -> cancel(new Spoil(id)));
        ids.add(ship.id());
        after(ofMillis(250), new Spoil(ship.id()));
      } else {
        ids.remove(((Spoil) message).id());
      }
      env().publish(new Stock(List.copyOf(ids)));
    }
  }

  @Test
  void followsTheElementsInWhichLongStatesDiffer() {
    var scenario =
        Scenario.named("shelves")
            .duration(Duration.ofSeconds(10))
            .entry(Processes.of("supplier", 1, Supplier::new))
            .entry(Processes.of("shelf", 2, Shelf::new));
    FaultSearchAssert search =
        assertThat(Emulation.of(scenario))
            .under(pauses())
            .atEnd("equal", world -> world.current(Stock.class).stream().distinct().count() == 1);
    String cut = "{at: 950ms, action: partition, target: shelf-2, duration: 200ms}";

    String message =
        assertThrows(AssertionError.class, () -> search.holdsWith(1, cut)).getMessage();

    assertThat(message.replaceAll("\\s+", " "))
        .containsSubsequence(
            "Stock[ids=[(8 same), parcel-9, parcel-10, parcel-11, (48 same)]]",
            "Differing elements: parcel-9, parcel-10, parcel-11",
            "Ship[id=parcel-10]; also to shelf-2",
            "dropped (cut)",
            "shelf-2 timer Spoil[id=parcel-9]",
            "shelf-2 publishes Stock[ids=[removed parcel-9, (8 same)]]")
        .doesNotContain("Ship[id=parcel-40]");
    assertThat(message.substring(0, message.indexOf("To repeat")).lines())
        .allMatch(line -> line.length() <= 80);
  }

  /** Confirms a parcel between its write and its sync. */
  static final class HastyShelf extends ProtocolProcess {
    @Override
    protected void onStart() {
      after(ofMillis(100), new Ship("parcel-1"));
    }

    @Override
    protected void onMessage(Object message) {
      disk().write("stock", "parcel-1");
      env().send(Address.of("shelf-1", "shelf"), (Ship) message);
      disk().sync();
      disk().write("done", "parcel-1");
    }
  }

  private static FaultSearchAssert hastySearch() {
    var scenario =
        Scenario.named("hasty")
            .duration(Duration.ofSeconds(1))
            .entry(Processes.of("hasty", 1, HastyShelf::new))
            .entry(Processes.of("shelf", 1, Shelf::new));
    return assertThat(Emulation.of(scenario))
        .under(pauses())
        .always("empty", world -> world.current(Stock.class).isEmpty());
  }

  @Test
  void listsTheRowsOfATurnInTheOrderOfItsCode() throws IOException {
    FaultSearchAssert search = hastySearch();

    String message = assertThrows(AssertionError.class, () -> search.holdsWith(1)).getMessage();

    assertThat(message).containsSubsequence("writes stock", "hasty-1 -> shelf-1", "calls sync");
    assertThat(page(message))
        .containsSubsequence("Unfold", "writes stock", "handled at", "calls sync");
  }

  @Test
  void givesTheTimeAtWhichAFaultInsideATurnBegan() {
    FaultSearchAssert search = hastySearch();
    String crash = "{at: 70ms, afterEffects: 2, action: crash, target: hasty-1, duration: 50ms}";

    assertThat(assertThrows(AssertionError.class, () -> search.holdsWith(1, crash)))
        .hasMessageContaining("at 100ms for 20ms: crash of hasty-1");
  }

  private static String page(String message) throws IOException {
    return Files.readString(Path.of(URI.create(message.substring(message.indexOf("file:")))));
  }

  @Test
  void listsHeldRetriesWithTheirTimer() {
    assertThat(failure("{at: 8500ms, action: pause, target: depot-1, duration: 1200ms}"))
        .contains(
            "Ship[id=parcel-9], handled at 9.7000s",
            "timer Retry[id=parcel-9]",
            "Ship[id=parcel-9] x2")
        .doesNotContain("parcel-8");
  }

  @Test
  void marksADuplicate() {
    assertThat(
            failure(
                "{at: 8500ms, action: duplicate, target: shop-1, duplicate: 100%, duration: 1s}"))
        .containsOnlyOnce("Ship[id=parcel-9], a duplicate");
  }

  @Test
  void pageHasTimersAndLogLinesAndCountsWhatItOmits() throws IOException {
    String page =
        page(
            failure(
                "{at: 1000100us, action: pause, target: shop-1, duration: 500ms}",
                "{at: 700s, action: pause, target: depot-1, duration: 1500ms}"));

    assertThat(page.substring(page.indexOf("<details")))
        .contains(
            "Ship[id=parcel-2]", "timer next", "packing &lt;parcel-2&gt;", "rows are left out")
        .as("a timer that was cancelled in the mailbox")
        .doesNotContain("Retry[id=parcel-1]");
    assertThat(page.split("<li ", -1)).hasSizeLessThan(3010);
  }
}

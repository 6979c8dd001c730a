package dev.cascade.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.Meaning;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangesTest {
  private static final HostInfo SHOP = new HostInfo("shop-1", "a", "shop", "", List.of());

  /** A step is its connection, a colon and its name. A change has an exclamation mark. */
  @ParameterizedTest
  @CsvSource({
    "a:SELECT x; a:INSERT x!; a:UPDATE y!",
    "a:BEGIN; a:INSERT x; a:UPDATE y; a:COMMIT!",
    "a:BEGIN; a:SELECT x; a:COMMIT",
    "a:BEGIN; a:INSERT x; a:SET; a:COMMIT!",
    "a:BEGIN; a:INSERT x; a:ROLLBACK TO SAVEPOINT; a:COMMIT!",
    "a:BEGIN; a:INSERT x; a:ROLLBACK",
    "a:INSERT x!; a:BEGIN; a:SELECT x; a:COMMIT",
    "a:INSERT x!; a:SET; a:INSERT y; a:COMMIT!",
    "a:BEGIN; b:DeleteMessage!; a:INSERT x; c:GET /rates; c:POST /mail!; a:COMMIT!"
  })
  void findsTheStepsWhoseEffectLasts(String text) {
    List<String> steps = List.of(text.split("; "));

    Stream<String> found =
        Changes.among(steps.stream().map(ChangesTest::step).toList()).stream().mapToObj(steps::get);

    assertThat(found)
        .containsExactlyElementsOf(steps.stream().filter(one -> one.endsWith("!")).toList());
  }

  private static SeenEffect step(String text) {
    String connection = text.substring(0, 1);
    String name = text.substring(2).replace("!", "");
    TurnEffect.Naming naming =
        List.of("BEGIN", "SET").contains(name)
            ? TurnEffect.Naming.ROUTINE
            : TurnEffect.Naming.MESSAGE;
    TurnEffect.Stream stream =
        new TurnEffect.Stream(connection, connection, false, "", naming, false, Meaning.UNKNOWN);
    return new SeenEffect(
        0,
        new TurnEffect(
            Cues.Kind.SEND,
            name,
            name,
            SHOP,
            Address.of("shop-1", "shop"),
            null,
            "",
            stream,
            false,
            false),
        List.of(),
        0,
        "",
        "");
  }
}

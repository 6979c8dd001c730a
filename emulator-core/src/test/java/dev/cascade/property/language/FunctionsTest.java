package dev.cascade.property.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The documented function list covers the whole expression language. */
class FunctionsTest {
  @Test
  void everyFunctionOfTheLanguageIsDescribed() {
    TreeSet<String> named = new TreeSet<>(Language.INSTANCE.names());
    named.removeIf(name -> name.contains("_")); // operators

    assertThat(Functions.ALL)
        .extracting(Functions.Function::name)
        .containsExactlyInAnyOrderElementsOf(named);
    assertThat(Functions.ALL)
        .allMatch(function -> function.signature().contains(function.name() + "("));
  }
}

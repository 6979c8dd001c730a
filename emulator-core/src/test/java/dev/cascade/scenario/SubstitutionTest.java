package dev.cascade.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Scalar;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A second dollar keeps a script's brackets from the configuration. */
class SubstitutionTest {
  private static final Location HERE = Location.of("test");

  private static String resolved(String text) {
    Problems problems = new Problems();
    Tree.Mapping values =
        Tree.emptyMapping(HERE).with("file", HERE, Scalar.of(HERE, "log", Kind.TEXT));
    Tree result = new Substitution(values, problems).in(Scalar.of(HERE, text, Kind.TEXT));
    assertThat(problems.errors()).as(text).isEmpty();
    return ((Scalar) result).text();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          $$(id)           | $(id)
          $$(id -u)        | $(id -u)
          $$((1 + 2))      | $((1 + 2))
          $$(wc $(file))   | $(wc log)
          $$(cat $$(ls -t)) | $(cat $(ls -t))
          $${WHO:-all of us} | ${WHO:-all of us}
          $(id -u) is $$   | $(id -u) is $$
          """)
  void anEscapeHoldsWhateverItsBracketsContain(String written, String meant) {
    assertThat(resolved(written)).isEqualTo(meant);
  }

  @Test
  void anyEscapedTextReadsBackAsItWas() {
    String letters = "$$$(){} a";
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 5_000; round++) {
      String text =
          random
              .ints(10, 0, letters.length())
              .mapToObj(at -> letters.substring(at, at + 1))
              .collect(Collectors.joining());

      assertThat(resolved(Substitution.escaped(text))).isEqualTo(text);
    }
  }
}

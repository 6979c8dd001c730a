package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that were written against a release still compile. */
class ReleasedApiTest {
  @ParameterizedTest
  @ValueSource(strings = {"b488426", "86c48bbb"})
  void keepsTheSignaturesOf(String release) throws IOException {
    SortedMap<String, SortedSet<String>> released =
        ApiListing.parse(
            Files.readAllLines(Path.of("src/test/resources/released", release + "-api.txt")));

    List<String> breaks = new ArrayList<>();
    released.forEach((type, then) -> breaks.addAll(breaks(type, then)));

    assertThat(released)
        .containsKeys(
            "dev.cascade.node.Env",
            "dev.cascade.run.RunResult$Recording",
            "dev.cascade.models.service.ServiceConfig");
    assertThat(breaks).isEmpty();
  }

  @Test
  void reportsARemovedConstructorAndAChangedMethod() {
    assertThat(breaks(Grown.class.getName(), ApiListing.signatures(Small.class)))
        .map(line -> line.substring(line.indexOf(": ") + 2))
        .containsExactly("new(int) is gone", "size(): int is gone");
  }

  @Test
  void reportsANewAbstractMethodButNotANewDefaultMethod() {
    assertThat(breaks(Wider.class.getName(), ApiListing.signatures(Narrow.class)))
        .singleElement()
        .asString()
        .contains("abstract stop() is new");
  }

  @Test
  void reportsAMovedType() {
    assertThat(breaks("dev.cascade.run.Env", ApiListing.signatures(Narrow.class)))
        .containsExactly("dev.cascade.run.Env is gone");
  }

  private static List<String> breaks(String type, SortedSet<String> then) {
    SortedSet<String> now;
    try {
      now = ApiListing.signatures(ApiListing.load(type));
    } catch (ClassNotFoundException gone) {
      return List.of(type + " is gone");
    }
    List<String> breaks = new ArrayList<>();
    for (String line : then) {
      if (!now.contains(line) && !line.startsWith(ApiListing.ABSTRACT)) {
        breaks.add("%s: %s is gone".formatted(type, line));
      }
    }
    for (String line : now) {
      if (!then.contains(line) && line.startsWith(ApiListing.ABSTRACT) && then.contains("open")) {
        breaks.add("%s: %s is new. Maybe make it a default method?".formatted(type, line));
      }
    }
    return breaks;
  }

  public record Small(int size) {}

  public record Grown(long size, int more) {}

  public interface Narrow {
    void start();
  }

  public interface Wider {
    void start();

    void stop();

    default void pause() {}
  }
}

package dev.cascade.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.text.Masking;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The place of a withheld value in a file of the project.
 *
 * @param file relative to the checkout
 * @param at the document's index in that file, then keys, and the names or indexes of list items
 * @param escaped whether the scenario has it with its dollar signs escaped, as those of a manifest
 * @param decoded whether the scenario has what it means in Base64, as of a Secret's data
 */
record ValueSource(
    String file,
    List<String> at,
    @JsonProperty(defaultValue = "false") boolean escaped,
    @JsonProperty(defaultValue = "false") boolean decoded) {

  /** The values of some files. */
  static final class Index {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]++={0,2}");

    private record Found(ValueSource source, Scalar value) {}

    private final Map<ValueSource, Scalar> bySource = new LinkedHashMap<>();
    private final Map<String, List<Found>> byText = new TreeMap<>();

    /** Reads those of the files that exist. */
    Index(Path checkout, Stream<String> files) {
      files
          .distinct()
          .filter(file -> Files.isRegularFile(checkout.resolve(file)))
          .forEach(file -> add(file, List.of(), documentsOf(checkout.resolve(file))));
    }

    private static Tree documentsOf(Path file) {
      Location place = Location.of(file.toString());
      try {
        return new Sequence(
            place, YamlParser.parseForeign(ScenarioSource.file(file), new Problems()));
      } catch (ScenarioException unreadable) {
        return Tree.emptyMapping(place);
      }
    }

    private void add(String file, List<String> at, Tree tree) {
      switch (tree) {
        case Mapping keys -> {
          int number = 0;
          for (Map.Entry<String, Mapping.Entry> entry : keys.entries().entrySet()) {
            String key = entry.getKey();
            add(file, with(at, key), entry.getValue().value());
            if (key.contains("/")) { // it may be withheld itself
              Scalar path = Scalar.of(keys.location(), key, Tree.Kind.TEXT);
              add(file, with(at, "path " + ++number), path, false);
              add(file, with(at, "below path " + number), entry.getValue().value());
            }
          }
        }
        case Sequence list -> {
          for (int i = 0; i < list.items().size(); i++) {
            Tree item = list.items().get(i);
            String name = item instanceof Mapping keys ? keys.text("name") : null;
            boolean isNamed = name != null && list.indexOf(name) == i;
            add(file, with(at, isNamed ? Objects.requireNonNull(name) : "" + i), item);
          }
        }
        case Scalar value -> {
          add(file, at, value, false);
          if (at.contains("data")
              && BASE64.matcher(value.text()).matches()
              && value.text().length() % 4 == 0) {
            String text = new String(Base64.getDecoder().decode(value.text()), UTF_8);
            add(file, at, Scalar.of(value.location(), text, Tree.Kind.TEXT), true);
          }
        }
      }
    }

    private void add(String file, List<String> at, Scalar value, boolean decoded) {
      String name = file.replace(File.separatorChar, '/');
      add(new ValueSource(name, at, false, decoded), value);
      if (Substitution.escaped(value) instanceof Scalar escaped
          && !escaped.text().equals(value.text())) {
        add(new ValueSource(name, at, true, decoded), escaped);
      }
    }

    private void add(ValueSource source, Scalar value) {
      if (bySource.putIfAbsent(source, value) == null) {
        byText.computeIfAbsent(value.text(), _ -> new ArrayList<>()).add(new Found(source, value));
      }
    }

    private static List<String> with(List<String> keys, String key) {
      return Stream.concat(keys.stream(), Stream.of(key)).toList();
    }

    private static boolean isWithheld(String key) {
      return key.contains("/") && !Masking.secretsIn(key).isEmpty();
    }

    Optional<Scalar> valueAt(ValueSource source) {
      return Optional.ofNullable(bySource.get(source));
    }

    /** Of several places with an equal value, returns the one whose keys are most alike. */
    Optional<ValueSource> sourceOf(GivenValues.Leaf leaf) {
      Tree.Kind kind = leaf.value().scalarKind();
      return byText.getOrDefault(leaf.value().text(), List.of()).stream()
          .filter(one -> !one.value.isNull())
          .filter(one -> kind == Tree.Kind.TEXT || kind == one.value.scalarKind())
          .map(Found::source)
          .filter(one -> one.at.stream().noneMatch(Index::isWithheld))
          .max(
              Comparator.comparingLong(
                  one ->
                      one.at.stream()
                          .filter(key -> leaf.path().contains("." + key + "."))
                          .count()));
    }
  }
}

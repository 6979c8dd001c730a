package dev.cascade.cli.text;

import dev.cascade.scenario.graph.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A selection of values in a scenario's file. Paths are keys joined by dots. The methods that
 * return an {@link Optional} end a {@link CorrectionTable.Rule}.
 */
record FileValues(List<Setting> values) {
  static FileValues of(Stream<Setting> values) {
    return new FileValues(values.toList());
  }

  /** The value at a path in each of these, set or not. */
  FileValues at(String path) {
    return of(values.stream().map(value -> value.find(path)));
  }

  /** The items of the list at a path in each of these. */
  FileValues each(String path) {
    return of(values.stream().flatMap(value -> value.find(path).items().stream()));
  }

  FileValues where(Predicate<Setting> condition) {
    return of(values.stream().filter(condition));
  }

  /** Those that have this text at a path. */
  FileValues where(String path, String text) {
    return where(value -> value.find(path).text().equals(text));
  }

  /** Those that set at least one of these paths. */
  FileValues having(String... paths) {
    return where(value -> Stream.of(paths).anyMatch(path -> value.find(path).isGiven()));
  }

  /** All of these if the condition holds, else none. */
  FileValues onlyIf(boolean condition) {
    return where(value -> condition);
  }

  FileValues and(FileValues others) {
    return of(Stream.concat(values.stream(), others.values.stream()));
  }

  boolean exist() {
    return !values.isEmpty();
  }

  /** A correction that touches these values, and that no setting undoes. */
  Optional<List<String>> noSetting() {
    return restoredBy(value -> List.of());
  }

  /** A correction that touches these values, with the settings that undo it for each. */
  Optional<List<String>> restoredBy(Function<Setting, List<String>> settings) {
    return exist()
        ? Optional.of(values.stream().map(settings).flatMap(List::stream).distinct().toList())
        : Optional.empty();
  }

  /**
   * A correction of defaults, which touches only the values that leave one of them unset.
   *
   * @param oldDefaults each as {@code path=value}
   */
  Optional<List<String>> oldDefaults(String... oldDefaults) {
    Function<Setting, List<String>> unset = value -> unset(value, oldDefaults);
    return where(value -> !unset.apply(value).isEmpty()).restoredBy(unset);
  }

  private static List<String> unset(Setting parent, String... oldDefaults) {
    List<String> settings = new ArrayList<>();
    for (String old : oldDefaults) {
      int equals = old.indexOf('=');
      Setting value = parent.find(old.substring(0, equals));
      if (!value.isGiven()) {
        settings.add(value.setTo(old.substring(equals + 1)));
      }
    }
    return settings;
  }
}

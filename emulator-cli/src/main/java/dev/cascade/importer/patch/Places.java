package dev.cascade.importer.patch;

import dev.cascade.importer.draft.Overlay;
import dev.cascade.study.audit.result.Place;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the line of a setting in the files from which it was imported. */
final class Places {
  private Places() {}

  /** That of its value, or else of the nearest thing around it. */
  static Optional<Place> of(Owner owner) {
    String key = owner.setting().key();
    Optional<Declared.Line> read = owner.line(key);
    boolean isRendered =
        read.filter(line -> owner.reading().rendered(line.source()) != null).isPresent();
    boolean isField = !owner.fields(key).isEmpty();
    Optional<Place> number = isField && !isRendered ? Optional.empty() : ofNumber(owner, key);
    return number
        .or(
            () ->
                read.filter(line -> !isField && !isRendered && Path.of(line.source()).isAbsolute())
                    .map(line -> at(Path.of(line.source()), line.number())))
        .or(
            () ->
                new FieldEdits(owner)
                    .slot(key)
                    .map(slot -> at(slot.file(), slot.in(owner.texts()).line(slot.path()))));
  }

  /** A value comes from the number whose change changes it. */
  private static Optional<Place> ofNumber(Owner owner, String key) {
    String value = owner.value(key);
    BigDecimal millis = Amounts.millis(value);
    BigDecimal cores = key.endsWith("cpu") ? Amounts.cores(value) : null;
    String other =
        cores != null
            ? Amounts.plain(cores.add(BigDecimal.ONE))
            : millis != null
                ? (Amounts.seconds(millis) + 1) + "s"
                : value.matches("[0-9]{1,8}") ? String.valueOf(Long.parseLong(value) + 1) : "1s";
    return Patching.first(owner, new NumberEdits(owner, key, other).attempts())
        .map(result -> owner.texts().place(result.attempt().first()));
  }

  static Place at(Path file, int line) {
    return new Place(shown(file), line);
  }

  /** A path from the working directory, with slashes. */
  static String shown(Path file) {
    Path here = Overlay.real(Path.of(""));
    Path real = Overlay.real(file);
    return (here.getRoot().equals(real.getRoot()) ? here.relativize(real) : real)
        .toString()
        .replace('\\', '/');
  }
}

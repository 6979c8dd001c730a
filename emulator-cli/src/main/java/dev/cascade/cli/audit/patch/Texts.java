package dev.cascade.cli.audit.patch;

import dev.cascade.cli.importer.draft.Overlay;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The user's files with some edits, which exist only here.
 *
 * @param edited the new texts, by the real paths of their files
 */
record Texts(Map<Path, String> edited) {
  static final Texts UNEDITED = new Texts(Map.of());

  /** The text of a file; empty unless it is one of UTF-8 whose name a diff can have. */
  String of(Path file) {
    Path real = Overlay.real(file);
    String text = edited.get(real);
    try {
      return text != null
          ? text
          : Files.isRegularFile(real)
                  && Files.size(real) <= ScenarioSource.MAX_BYTES
                  && real.toString().chars().noneMatch(Character::isISOControl)
              ? Files.readString(real)
              : "";
    } catch (IOException noText) {
      return "";
    }
  }

  Texts with(Path file, String text) {
    Map<Path, String> all = new TreeMap<>(edited);
    all.put(Overlay.real(file), text);
    return new Texts(all);
  }

  /** The place that a line of these texts has in the file as it is. */
  Place place(Attempt.Line line) {
    Path file = line.file();
    return Places.at(file, UnifiedDiff.oldLine(UNEDITED.of(file), of(file), line.number()));
  }

  /** The edits as a diff to apply in a folder that has all their files. */
  String diff(Path folder) {
    StringBuilder diff = new StringBuilder();
    edited.forEach(
        (file, text) ->
            diff.append(UnifiedDiff.header(folder.relativize(file).toString().replace('\\', '/')))
                .append(UnifiedDiff.hunks(UNEDITED.of(file), text)));
    return diff.toString();
  }
}

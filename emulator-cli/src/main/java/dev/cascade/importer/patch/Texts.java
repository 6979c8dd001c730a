package dev.cascade.importer.patch;

import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.Overlay;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.result.Place;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The user's files with some edits, which exist only here.
 *
 * @param edited the new texts, by the real paths of their files
 */
record Texts(FileView view, Map<Path, String> edited) {
  static Texts unedited(FileView view) {
    return new Texts(view, Map.of());
  }

  /** The text of a file; empty unless it is one of UTF-8 whose name a diff can have. */
  String of(Path file) {
    Path real = Overlay.real(file);
    String text = edited.get(real);
    if (text != null) {
      return text;
    }
    if (!view.isFile(real) || real.toString().chars().anyMatch(Character::isISOControl)) {
      return "";
    }
    try (InputStream stream = view.open(real)) {
      ByteBuffer bytes = ByteBuffer.wrap(stream.readNBytes(ScenarioSource.MAX_BYTES));
      return stream.read() < 0 ? StandardCharsets.UTF_8.newDecoder().decode(bytes).toString() : "";
    } catch (IOException noText) {
      return "";
    }
  }

  Texts with(Path file, String text) {
    Map<Path, String> all = new TreeMap<>(edited);
    all.put(Overlay.real(file), text);
    return new Texts(view, all);
  }

  /** The place that a line of these texts has in the file as it is. */
  Place place(Attempt.Line line) {
    Path file = line.file();
    return Places.at(file, UnifiedDiff.oldLine(unedited(view).of(file), of(file), line.number()));
  }

  /** The edits as a diff to apply in a folder that has all their files. */
  String diff(Path folder) {
    StringBuilder diff = new StringBuilder();
    edited.forEach(
        (file, text) ->
            diff.append(UnifiedDiff.header(folder.relativize(file).toString().replace('\\', '/')))
                .append(UnifiedDiff.hunks(unedited(view).of(file), text)));
    return diff.toString();
  }
}

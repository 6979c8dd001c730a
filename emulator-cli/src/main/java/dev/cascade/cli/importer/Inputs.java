package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.cli.importer.draft.FileInput;
import dev.cascade.cli.importer.draft.ImportException;
import dev.cascade.cli.importer.draft.Input;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.cli.importer.manifest.Manifests;
import dev.cascade.cli.importer.trace.TraceFiles;
import dev.cascade.run.WriteException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that the user named, sorted by what they contain. */
final class Inputs implements AutoCloseable {
  private static final String STANDARD_INPUT = "-";
  private static final String COPY = "cascade-import";

  private static final int MAX_FILES = 200_000;
  private static final Pattern DATA_FILE =
      Pattern.compile("(?i).*\\.(ya?ml|json|jsonl|ndjson)(\\.gz)?");
  private static final Pattern SCENARIO = Pattern.compile("(?m)^apiVersion: *cascade/");
  private static final String SOURCES =
      "Kubernetes or Istio manifests, a compose file, or traces as JSON (Jaeger, OTLP, Zipkin v2)";

  final List<Input> manifests = new ArrayList<>();
  final List<Input> traces = new ArrayList<>();
  final List<Draft.Note> notes = new ArrayList<>();

  private final Set<Path> seen = new LinkedHashSet<>();
  private final List<Path> copies = new ArrayList<>();

  /**
   * Adds files, folders and, for a hyphen, the standard input.
   *
   * @param output the folder of the results, which is not searched
   */
  void add(List<Path> typed, InputStream standardInput, Path output) {
    for (Path path : typed) {
      try {
        if (path.toString().equals(STANDARD_INPUT)) {
          sort(copy("standard input", standardInput), true);
        } else if (Files.isDirectory(path)) {
          folder(path, output.toAbsolutePath().normalize());
        } else if (Files.isRegularFile(path)) {
          file(path, true);
        } else if (Files.exists(path)) {
          try (InputStream pipe = Files.newInputStream(path)) {
            sort(copy(path.toString(), pipe), true);
          }
        } else {
          throw new ImportException(path.toString(), "There is no such file or folder.");
        }
      } catch (IOException failed) {
        throw unreadable(path, failed);
      } catch (UncheckedIOException failed) {
        throw unreadable(path, Objects.requireNonNull(failed.getCause()));
      }
    }
    if (manifests.isEmpty() && traces.isEmpty()) {
      throw new ImportException(
          typed.get(0).toString(), "No file there holds %s. Maybe name another folder?", SOURCES);
    }
  }

  private static ImportException unreadable(Path path, IOException failed) {
    return new ImportException(
        path.toString(),
        "It cannot be read (%s). Maybe check its permissions, or copy it again?",
        Shown.reason(failed));
  }

  /** Keeps a stream in a file that only the user can read, since readers open an input twice. */
  private FileInput copy(String name, InputStream stream) {
    Path copy = Path.of(System.getProperty("java.io.tmpdir"), COPY);
    try {
      copy = Files.createTempFile(COPY, null);
      copies.add(copy);
      copy.toFile().deleteOnExit();
      try (OutputStream out = Files.newOutputStream(copy)) {
        for (byte[] part = next(stream); part.length > 0; part = next(stream)) {
          out.write(part);
        }
      }
    } catch (IOException failed) {
      throw new WriteException("file", copy, failed, "save the input as a file and import that");
    }
    return new FileInput(name, copy, false);
  }

  /** Fails unchecked, so that a failed read is not taken for a failed write. */
  private static byte[] next(InputStream stream) {
    try {
      return stream.readNBytes(1 << 16);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void folder(Path folder, Path output) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(folder.resolve("."))) {
      files =
          all.map(Path::normalize)
              .filter(file -> DATA_FILE.matcher(String.valueOf(file.getFileName())).matches())
              .filter(
                  file ->
                      Files.isRegularFile(file) && !isHidden(folder.normalize().relativize(file)))
              .filter(
                  file ->
                      !file.toAbsolutePath().normalize().equals(output.resolve(ValuesFile.NAME)))
              .limit(MAX_FILES + 1L)
              .sorted()
              .toList();
    }
    if (files.size() > MAX_FILES) {
      throw new ImportException(
          folder.toString(), "It has more than %d files. Maybe name a part of it?", MAX_FILES);
    }
    for (Path file : files) {
      file(file, false);
    }
  }

  private static boolean isHidden(Path relative) {
    for (Path part : relative) {
      if (part.toString().startsWith(".") || part.toString().equals("node_modules")) {
        return true;
      }
    }
    return false;
  }

  private void file(Path path, boolean isNamed) throws IOException {
    if (seen.add(path.toRealPath())) {
      sort(new FileInput(path.toString(), path, true), isNamed);
    }
  }

  /** An unknown file is an error if the user named it, and a note if it only lies in a folder. */
  private void sort(FileInput input, boolean isNamed) throws IOException {
    String head = input.head();
    if (SCENARIO.matcher(head).find()) {
      if (isNamed) {
        throw new ImportException(input.name(), "This is a scenario already. Maybe ./cascade run?");
      }
    } else if (TraceFiles.recognises(head)) {
      traces.add(input);
    } else if (Manifests.recognises(head)) {
      manifests.add(input);
    } else if (!isNamed) {
      notes.add(
          Draft.Note.of(input.name() + ":1", "Left out: no manifest, compose file or traces."));
    } else if (head.isBlank()) {
      throw new ImportException(
          input.name(), "It is empty. Maybe the command that wrote it failed?");
    } else if (!input.name().endsWith(".env")) {
      throw new ImportException(
          input.name() + ":1", "The content is unknown. Expected %s.", SOURCES);
    } else {
      throw new ImportException(
          input.name(),
          "A file .env is read with the compose file beside it. Maybe name only that?");
    }
  }

  @Override
  public void close() {
    copies.forEach(copy -> copy.toFile().delete());
  }
}

package dev.cascade.study.explore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.cascade.run.IoReason;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.batch.ResultLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a search has reached, for the next one. It holds plans and no verdict, so a wrong file
 * can neither raise an alarm nor spare a run.
 */
public final class SearchFile {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Begins a file, and the digest of its content follows. */
  private static final String FORMAT = "cascade-search/1 ";

  /** Above what the planner's limits allow. */
  private static final int BYTES_MAX = 64 << 20;

  /**
   * The content of a file.
   *
   * @param failures the runs that had a violation, the latest first
   * @param witness a run whose repeat shows whether the system has changed
   * @param history a digest of the search and of that run
   */
  record Content(
      List<Plan> failures, Plan witness, String history, long firstSeed, Planner.State state) {
    Content {
      failures = List.copyOf(failures);
      Objects.requireNonNull(witness);
      Objects.requireNonNull(state);
    }
  }

  private final Path path;
  private final Consumer<String> warnings;
  private boolean hasWarned;

  /** The file of the search with a name, in a folder that others may use too. */
  public SearchFile(Path folder, String name, Consumer<String> warnings) {
    String readable = name.replaceAll("[^A-Za-z0-9]+", "-");
    this.path =
        folder.resolve(
            "%s-%s.search"
                .formatted(
                    readable.substring(Math.max(0, readable.length() - 80)),
                    ResultLog.digest(name).substring(0, 8)));
    this.warnings = warnings;
  }

  /** Returns null if there is no usable file. */
  @Nullable Content read() {
    if (!Files.isRegularFile(path)) {
      return null;
    }
    String problem = "it is damaged, or of another version";
    try (InputStream in = Files.newInputStream(path)) {
      List<String> lines = new String(in.readNBytes(BYTES_MAX), UTF_8).lines().limit(2).toList();
      if (lines.size() == 2 && lines.get(0).endsWith(FORMAT + ResultLog.digest(lines.get(1)))) {
        return MAPPER.readValue(lines.get(1), Content.class);
      }
    } catch (JsonProcessingException invalid) {
      problem = "its content is invalid";
    } catch (IOException failed) {
      problem = IoReason.of(failed);
    }
    warnings.accept(
        "The kept search (%s) cannot be read: %s. The search begins anew."
            .formatted(path, problem));
    return null;
  }

  void write(Content content) {
    try {
      String json = MAPPER.writeValueAsString(content);
      new WholeFiles("keep the search in another folder")
          .makingFolders()
          .add(path, FORMAT + ResultLog.digest(json) + "\n" + json + "\n")
          .write();
    } catch (WriteException | JsonProcessingException failed) {
      if (!hasWarned) {
        warnings.accept("The search is not kept. " + failed.getMessage());
      }
      hasWarned = true;
    }
  }
}

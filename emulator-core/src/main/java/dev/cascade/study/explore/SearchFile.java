package dev.cascade.study.explore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.cascade.run.IoReason;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.batch.ResultLog;
import dev.cascade.search.Plan;
import dev.cascade.search.Planner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a search has reached, for the next one. It holds plans and no verdict, so a wrong file
 * can neither raise an alarm nor spare a run.
 */
public final class SearchFile {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Begins a file, and the digest of its content follows. */
  private static final String FORMAT = "cascade-search/1 ";

  /** A search with all its patterns takes about 5 MB. */
  private static final int BYTES_MAX = 64 << 20;

  /** The failures that are kept; each costs every later search a run. */
  private static final int FAILURES_MAX = 16;

  /** The searches of one name that are kept, as those of a parameterized test. */
  private static final int SEARCHES_MAX = 8;

  /** The runs that had a violation, and what each search has reached; the latest come first. */
  record Content(List<Plan> failures, List<Reached> searches) {
    static final Content EMPTY = new Content(List.of(), List.of());

    Content {
      failures = List.copyOf(failures).stream().distinct().limit(FAILURES_MAX).toList();
      searches = List.copyOf(searches).stream().limit(SEARCHES_MAX).toList();
    }

    Content with(Stream<Plan> newFailures, @Nullable Reached reached) {
      return new Content(
          Stream.concat(newFailures, failures.stream()).toList(),
          reached == null
              ? searches
              : Stream.concat(
                      Stream.of(reached),
                      searches.stream().filter(one -> !reached.key().equals(one.key())))
                  .toList());
    }
  }

  /**
   * The state of one search.
   *
   * @param key a digest of its scenario, checks and code
   * @param witness a run whose repeat shows other changes, as of a library
   * @param history a digest of that run
   * @param examples the runs without which it would have been inconclusive
   */
  record Reached(
      String key,
      Plan witness,
      String history,
      List<Plan> examples,
      long firstSeed,
      Planner.State state) {
    Reached {
      examples = List.copyOf(examples);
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

  /** Returns an empty content if there is no usable file. */
  Content read() {
    if (!Files.isRegularFile(path)) {
      return Content.EMPTY;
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
    return Content.EMPTY;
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

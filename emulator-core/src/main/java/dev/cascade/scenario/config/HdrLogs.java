package dev.cascade.scenario.config;

import dev.cascade.random.DurationText;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.text.FileText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.HdrHistogram.AbstractHistogram;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.HdrHistogram.HistogramLogReader;
import org.jspecify.annotations.Nullable;

/**
 * Replaces references to HdrHistogram logs with their buckets when a document is read. The buckets
 * become part of the scenario, its hash and its run folder, so a replay does not need the log file.
 */
public final class HdrLogs {
  /** Maximum log size: enough for hours of intervals, and a bound for untrusted scenarios. */
  private static final int MAX_BYTES = 1 << 20;

  /** Limit on the summed memory footprint of a log's intervals; a day's log stays below it. */
  private static final long MAX_FOOTPRINT = 1L << 30;

  /** Gives 1 % resolution, or a few hundred buckets. */
  private static final int DIGITS = 2;

  /** How the line of an interval begins: its tag, if it has one, and a number. */
  private static final Pattern INTERVAL = Pattern.compile("(Tag=[^,]*,)?\\s*[0-9.]+\\s*,");

  private final @Nullable Path directory;
  private final Problems problems;

  /**
   * Expands a document.
   *
   * @param directory the document's directory, which must contain the logs; null if it is not from
   *     a file
   */
  public HdrLogs(@Nullable Path directory, Problems problems) {
    this.directory = directory;
    this.problems = problems;
  }

  /** The tree with buckets in place of logs. */
  public Tree in(Tree tree) {
    if (tree instanceof Sequence sequence) {
      return new Sequence(sequence.location(), sequence.items().stream().map(this::in).toList());
    }
    if (!(tree instanceof Mapping mapping)) {
      return tree;
    }
    if ("hdr-log".equals(mapping.text("distribution"))) {
      return expanded(mapping);
    }
    Map<String, Mapping.Entry> entries = new LinkedHashMap<>();
    mapping
        .entries()
        .forEach(
            (key, entry) -> entries.put(key, new Mapping.Entry(entry.key(), in(entry.value()))));
    return new Mapping(mapping.location(), entries);
  }

  private Tree expanded(Mapping mapping) {
    String file = mapping.text("file");
    if (file == null || directory == null) {
      return mapping; // reported when the mapping is bound
    }
    Location at = mapping.valueLocation("file");
    try {
      String unit = mapping.text("unit");
      Duration each = unit == null ? Duration.ofNanos(1) : DurationText.parse(unit);
      Histogram histogram = read(normalized(file, bytes(file, directory)), mapping.text("tag"));
      if (histogram.getTotalCount() == 0) {
        throw new IllegalArgumentException(
            "The file (%s) holds no values%s.".formatted(file, inTag(mapping.text("tag"))));
      }
      return buckets(mapping, histogram, each.toNanos());
    } catch (IOException unreadable) {
      problems.error(
          at, "The file (%s) cannot be read (%s).".formatted(file, unreadable.getMessage()));
    } catch (IllegalArgumentException | ArithmeticException wrong) {
      problems.error(at, String.valueOf(wrong.getMessage()));
    }
    return Scalar.of(at, "", Kind.BROKEN);
  }

  private static String inTag(@Nullable String tag) {
    return tag == null ? " without a tag. Maybe name their tag?" : " with the tag (" + tag + ")";
  }

  private static byte[] bytes(String file, Path directory) throws IOException {
    try (var stream = Files.newInputStream(SiblingFile.of(file, directory))) {
      byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IllegalArgumentException(
            "The file (%s) has more than %d bytes. Maybe join its intervals?"
                .formatted(file, MAX_BYTES));
      }
      return bytes;
    }
  }

  /**
   * Normalizes a log for the library's reader, which needs a final newline and accepts only its own
   * header.
   */
  private static byte[] normalized(String file, byte[] log) throws IOException {
    String text;
    try {
      text = FileText.of(log);
    } catch (CharacterCodingException noText) {
      throw new IllegalArgumentException(
          "The file (%s) is not text. Maybe it is compressed, or one histogram rather than a log?"
              .formatted(file),
          noText);
    }
    StringBuilder lines = new StringBuilder();
    boolean hasIntervals = false;
    for (String line : text.lines().map(String::strip).toList()) {
      hasIntervals |= INTERVAL.matcher(line).lookingAt();
      if (hasIntervals ? !line.isEmpty() : line.startsWith("#")) {
        lines.append(line).append('\n');
      }
    }
    if (!hasIntervals) {
      throw new IllegalArgumentException(
          ("The file (%s) has no line of an interval (start,length,max,histogram). Maybe it is"
                  + " not an HdrHistogram log?")
              .formatted(file));
    }
    return lines.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static Histogram read(byte[] log, @Nullable String tag) {
    Histogram sum = new Histogram(DIGITS);
    long footprint = 0;
    try (HistogramLogReader reader = new HistogramLogReader(new ByteArrayInputStream(log))) {
      for (EncodableHistogram next = reader.nextIntervalHistogram();
          next != null && footprint <= MAX_FOOTPRINT;
          next = reader.nextIntervalHistogram()) {
        if (next instanceof AbstractHistogram interval) {
          footprint += interval.getEstimatedFootprintInBytes();
          if (Objects.equals(interval.getTag(), tag)) {
            sum.add(interval);
          }
        }
      }
    } catch (RuntimeException garbled) { // the reader barely validates and may throw anything
      throw new IllegalArgumentException(
          "The log cannot be read (" + garbled + "). Maybe it is not an HdrHistogram log?",
          garbled);
    }
    if (footprint > MAX_FOOTPRINT) {
      throw new IllegalArgumentException("The log has too many intervals. Maybe join them?");
    }
    return sum;
  }

  /** Cumulative buckets, with an empty one before each gap, so that nothing falls into it. */
  private static Mapping buckets(Mapping log, Histogram histogram, long unitNanos) {
    Location at = log.location();
    List<Tree> buckets = new ArrayList<>();
    long last = 0;
    long count = 0;
    for (HistogramIterationValue value : histogram.recordedValues()) {
      long to = value.getValueIteratedTo();
      long low = Math.multiplyExact(histogram.lowestEquivalentValue(to), unitNanos);
      long high = Math.multiplyExact(histogram.highestEquivalentValue(to) + 1, unitNanos);
      if (low > last) {
        buckets.add(bucket(at, low, count));
      }
      count = value.getTotalCountToThisValue();
      buckets.add(bucket(at, high, count));
      last = high;
    }
    return Tree.emptyMapping(at)
        .with("distribution", at, Scalar.of(at, "histogram", Kind.TEXT))
        .with("buckets", at, new Sequence(at, buckets));
  }

  private static Tree bucket(Location at, long leNanos, long count) {
    return Tree.emptyMapping(at)
        .with("le", at, Scalar.of(at, DurationText.format(Duration.ofNanos(leNanos)), Kind.TEXT))
        .with("count", at, Scalar.of(at, Long.toString(count), Kind.INTEGER));
  }
}

package dev.cascade.importer.metrics;

import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.metrics.Recording.Period;
import dev.cascade.scenario.config.Metric;
import dev.cascade.scenario.config.Metric.Meaning;
import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Reads saved pages of /metrics, in the text format of Prometheus or of OpenMetrics. They hold sums
 * since each program's start, which make a recording of one step.
 */
public final class Pages {
  private static final int MAX_BYTES = 64 << 20;

  /** Stands for an uptime that no page tells. */
  private static final double ANY_SECONDS = 1000;

  private static final Pattern HEAD =
      Pattern.compile(
          "(?m)^# TYPE ([\\w:]+|\".+\") (counter|gauge|histogram|summary|untyped|unknown)\\s*$"
              + "|\\A[\\w:]+\\{\\w+=\".*\",?} [0-9]");
  private static final String QUOTED = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
  private static final Pattern NAME = Pattern.compile("\\s*+([a-zA-Z_:][\\w:]*+)?\\s*+(\\{)?");

  /** A label, or a metric's quoted name (prometheus/docs c105550a, exposition_formats.md). */
  private static final Pattern LABEL =
      Pattern.compile("\\s*+(?:(\\w++|" + QUOTED + ")\\s*+=\\s*+)?" + QUOTED + "\\s*+,?");

  private static final Pattern END = Pattern.compile("\\s*+}");
  private static final Pattern VALUE = Pattern.compile("\\s*+(\\S++)");
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");

  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

  private static final String UPTIME = "process_uptime_seconds";
  static final String START = "process_start_time_seconds";

  private record Sample(String name, Map<String, String> labels, double value) {
    Map<String, String> only(Set<String> names) {
      Map<String, String> some = new TreeMap<>(labels);
      some.keySet().retainAll(names);
      return some;
    }
  }

  /** Keeps lines by their metrics; parsed labels would need several times the memory. */
  private record Page(String file, String service, Map<String, List<String>> lines) {
    Stream<Sample> of(String metric) {
      return lines.getOrDefault(metric, List.of()).stream().map(line -> parse(line).orElseThrow());
    }

    /** Labels samples as a scrape would. Only pages of one process have the same numbers. */
    Function<Sample, Map<String, String>> scrape() {
      String content = "page " + lines.hashCode();
      return sample -> {
        Map<String, String> labels = new TreeMap<>(sample.labels());
        labels.merge("metrics_path", file, String::concat);
        labels.putIfAbsent("instance", content + labels.get("job") + labels.get("service"));
        return labels;
      };
    }

    /** The value of a gauge in the process of a sample; NaN if that has none. */
    ToDoubleFunction<Sample> gauge(String metric) {
      Set<String> names = new TreeSet<>();
      of(metric).forEach(one -> names.addAll(one.labels().keySet()));
      names.removeIf(name -> name.startsWith("otel_scope"));
      Map<Map<String, String>, Double> values = new LinkedHashMap<>();
      of(metric).forEach(one -> values.put(one.only(names), one.value()));
      if (values.size() == 1) { // it may have labels that the timers lack
        var only = values.entrySet().iterator().next();
        return one ->
            only.getKey().entrySet().containsAll(one.only(names).entrySet())
                ? only.getValue()
                : Double.NaN;
      }
      return one -> values.getOrDefault(one.only(names), Double.NaN);
    }

    /** The times of saving, in seconds since 1970, as its processes tell them. */
    DoubleStream savedAt() {
      ToDoubleFunction<Sample> start = gauge(START);
      return of(UPTIME).mapToDouble(one -> start.applyAsDouble(one) + one.value());
    }

    ToDoubleFunction<Sample> uptime(double now) {
      ToDoubleFunction<Sample> own = gauge(UPTIME);
      ToDoubleFunction<Sample> start = gauge(START);
      return one ->
          own.applyAsDouble(one) > 0 ? own.applyAsDouble(one) : now - start.applyAsDouble(one);
    }

    boolean hasUptimes(double now) {
      return lines.keySet().stream()
          .filter(name -> name.endsWith("_count") || name.endsWith("_sum"))
          .flatMap(this::of)
          .mapToDouble(uptime(now))
          .allMatch(seconds -> seconds > 0);
    }
  }

  private Pages() {}

  /** Whether a text begins like such a page. */
  public static boolean recognises(String head) {
    return HEAD.matcher(head).find() && !head.contains("apiVersion:");
  }

  /**
   * Reads pages that were saved at one time. The name of a file counts as a last label of the
   * service.
   *
   * @throws ImportException if a page is damaged, or none has a timer of requests
   */
  public static Recording record(List<Input> inputs, List<Metric> rows, Reporters reporters) {
    Set<String> wanted = new TreeSet<>(List.of(UPTIME, START));
    for (String suffix : List.of("", "_count", "_sum", "_bucket")) {
      rows.forEach(row -> row.metrics().forEach(metric -> wanted.add(metric + suffix)));
    }
    List<Page> pages = inputs.stream().map(input -> read(input, wanted)).toList();
    double now =
        pages.stream()
            .flatMapToDouble(Page::savedAt)
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NaN);
    boolean hasRates = pages.stream().allMatch(page -> page.hasUptimes(now));
    List<Collected> metrics = new ArrayList<>();
    for (Metric row : rows) {
      // The CPU time since the start is mostly that of the start.
      for (String metric : row.means() == Meaning.CPU ? List.<String>of() : row.metrics()) {
        metrics.add(new Collected(rows, row, metric, 1, reporters));
      }
    }
    for (Page page : pages) {
      ToDoubleFunction<Sample> uptime = hasRates ? page.uptime(now) : any -> ANY_SECONDS;
      metrics.forEach(one -> add(page, uptime, one));
    }
    for (Page page : pages) {
      var scrape = page.scrape();
      for (Sample start : page.of(START).toList()) {
        metrics.forEach(one -> one.addStart(scrape.apply(start), page.service(), start.value()));
      }
    }
    Period all = new Period(0, 1);
    List<Recording.Series> series = new ArrayList<>();
    List<Recording.Dropped> dropped = new ArrayList<>();
    metrics.forEach(one -> series.addAll(one.series(all, dropped)));
    if (series.stream().noneMatch(one -> one.source().means().isTimer())) {
      throw new ImportException(
          inputs.get(0).name(),
          "The page has no known metric of requests. Maybe name yours with --stacks (docs/reference/import/metrics.md)?");
    }

    metrics.forEach(Collected::findTwins);
    List<String> twins = List.copyOf(reporters.twins);
    return new Recording(
        Recording.VERSION, 0, 1, 1, hasRates, all, all, List.of(), series, dropped, twins);
  }

  private static void add(Page page, ToDoubleFunction<Sample> uptime, Collected collected) {
    Metric row = collected.row;
    String file = row.outside() ? "" : page.service();
    var scrape = page.scrape();
    Map<Map<String, String>, Map<Double, Double>> histograms = new LinkedHashMap<>();
    for (String part : row.means().isTimer() ? List.of("_count", "_sum", "_bucket") : List.of("")) {
      for (String line : page.lines().getOrDefault(collected.metric + part, List.of())) {
        Sample sample = parse(line).orElseThrow();
        Map<String, String> labels = scrape.apply(sample);
        if (!Collected.isUsable(sample.value()) || !Labels.isSelected(row, labels)) {
          continue;
        }
        double rate = sample.value() / uptime.applyAsDouble(sample);
        switch (part) {
          case "_count" -> collected.of(labels, file).rate(0, rate, Labels.isFailed(row, labels));
          case "_sum" -> collected.of(labels, file).time(0, rate);
          case "_bucket" -> {
            double bound = number(String.valueOf(labels.remove("le")));
            if (bound >= 0) {
              histograms.computeIfAbsent(labels, any -> new TreeMap<>()).put(bound, sample.value());
            }
          }
          default -> collected.of(labels, file).value(sample.value());
        }
      }
    }
    histograms.forEach((labels, upTo) -> collected.of(labels, file).buckets(true, upTo));
  }

  private static Page read(Input input, Set<String> wanted) {
    Map<String, List<String>> kept = new TreeMap<>();
    Map<String, Double> values = new TreeMap<>();
    String text = text(input);
    Iterator<String> lines = text.lines().iterator();
    for (int number = 1; lines.hasNext(); number++) {
      String line = lines.next();
      if (!lines.hasNext() && !text.endsWith("\n") && !line.isBlank() && !line.equals("# EOF")) {
        throw new ImportException(
            input.name() + ":" + number,
            "The last line has no line feed, so the page may be cut off. Maybe save it again, with curl -o?");
      }
      if (line.isBlank() || line.stripLeading().startsWith("#")) {
        continue;
      }
      Sample sample = parse(line).orElse(null);
      if (sample == null) {
        throw new ImportException(
            input.name() + ":" + number,
            "This is no line of a page of metrics. Maybe save the page again, with curl -o?");
      }
      if (wanted.contains(sample.name())) {
        Double before = values.put(sample.name() + sample.labels().entrySet(), sample.value());
        if (before == null) {
          kept.computeIfAbsent(sample.name(), any -> new ArrayList<>()).add(line);
        } else if (!before.equals(sample.value())) {
          throw new ImportException(
              input.name() + ":" + number,
              "An earlier line has another value for this series. Maybe save each page in a file of its own?");
        }
      }
    }
    String file =
        input
            .name()
            .replaceFirst(".*[/\\\\]", "")
            .replaceFirst("(?i)([._-]?metrics)?(\\..*)?$", "");
    return new Page(input.name(), file.isEmpty() ? input.folderName() : file, kept);
  }

  private static String text(Input input) {
    try (InputStream stream = input.open()) {
      byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new ImportException(
            input.name(), "A page of metrics may have 64 MB. Maybe use --prometheus?");
      }
      return FileText.ofForeign(bytes);
    } catch (CharacterCodingException notText) {
      throw new ImportException(input.name(), FileText.REFUSAL);
    } catch (IOException failed) {
      throw new ImportException(
          input.name(), "It cannot be read (%s). Maybe copy it again?", Shown.reason(failed));
    }
  }

  /** A sample without its timestamp and exemplar; empty if the line is none. */
  private static Optional<Sample> parse(String line) {
    Matcher at = NAME.matcher(line);
    if (!at.lookingAt()) {
      return Optional.empty();
    }
    String name = at.group(1);
    int position = at.end();
    Map<String, String> labels = new TreeMap<>();
    if (at.group(2) != null) {
      while (at.usePattern(LABEL).region(position, line.length()).lookingAt()) {
        String text = at.group(3);
        if (at.group(1) != null) {
          labels.put(
              at.group(2) == null ? at.group(1) : plain(at.group(2)),
              text.contains("\\") ? ESCAPE.matcher(text).replaceAll("$1") : text);
        } else if (name == null) {
          name = plain(text);
        } else {
          return Optional.empty();
        }
        position = at.end();
      }
      if (!at.usePattern(END).region(position, line.length()).lookingAt()) {
        return Optional.empty();
      }
      position = at.end();
    }
    if (name == null || !at.usePattern(VALUE).region(position, line.length()).lookingAt()) {
      return Optional.empty();
    }
    double value = number(at.group(1));
    return !Double.isNaN(value) || at.group(1).matches("(?i)nan|-inf(inity)?")
        ? Optional.of(new Sample(name, labels, value))
        : Optional.empty();
  }

  /** A quoted name with underscores, as rows have it. */
  private static String plain(String name) {
    return name.replaceAll("[^\\w:]", "_");
  }

  /** A number as Prometheus writes it; NaN for any other text. */
  static double number(String text) {
    return NUMBER.matcher(text).matches()
        ? Double.parseDouble(text)
        : text.matches("(?i)\\+?inf(inity)?") ? Double.POSITIVE_INFINITY : Double.NaN;
  }
}

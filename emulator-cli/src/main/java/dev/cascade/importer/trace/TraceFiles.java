package dev.cascade.importer.trace;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.stack.Products;
import dev.cascade.importer.stack.StackTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads files of traces: Jaeger JSON, OTLP JSON and JSON Lines, and Zipkin v2. */
public final class TraceFiles {
  static final String FORMATS = "Expected Jaeger JSON, OTLP JSON or Zipkin v2.";

  private static final Pattern JSON = Pattern.compile("\\s*+[\\[{]");

  /** A collector may write logs and metrics into the same file, before the first span. */
  private static final Pattern WRAPPER =
      key(
          "resourceSpans|resourceLogs|resourceMetrics|resource_spans|scopeSpans|instrumentationLibrarySpans");

  private static final Pattern TRACE_ID = key("traceI[dD]");
  private static final Pattern SPAN_KEY =
      key("spans|operationName|localEndpoint|binaryAnnotations");
  private static final Pattern EMPTY_EXPORT =
      Pattern.compile("\"data\"\\s*:\\s*(null|\\[\\s*])\\s*,\\s*\"total\"");

  private TraceFiles() {}

  private static Pattern key(String names) {
    return Pattern.compile("\"(" + names + ")\"\\s*:");
  }

  /** Whether a file that begins with this text holds traces. */
  public static boolean recognises(String head) {
    return JSON.matcher(head).lookingAt()
        && ((TRACE_ID.matcher(head).find() && SPAN_KEY.matcher(head).find())
            || WRAPPER.matcher(head).find()
            || EMPTY_EXPORT.matcher(head).find());
  }

  /**
   * Reads the files as one set of traces, in bounded memory.
   *
   * @param deployed the services that manifests describe; a store at which only a span's name hints
   *     must be one of them
   * @throws ImportException if a file is damaged, or none has a request
   */
  public static Traces read(List<Input> inputs, Set<String> deployed, Products products) {
    return read(inputs, deployed, products, Sample.MAX_SPANS);
  }

  /** Reads traces for which there are no manifests. */
  public static Traces read(List<Input> inputs) {
    return read(inputs, new TreeSet<>(), StackTable.BUNDLED.products());
  }

  static Traces read(List<Input> inputs, Set<String> deployed, Products products, int maxSpans) {
    Draft draft = new Draft();
    Sample sample = new Sample(maxSpans);
    long spans = 0;
    for (Input input : inputs) {
      spans += SpanReader.read(input, sample::add, draft);
    }
    Map<Long, List<Span>> traces = sample.finish(draft);
    traces.values().forEach(trace -> trace.forEach(Conventions::unify));
    Peers peers = new Peers(Services.name(traces.values()), deployed, traces.values(), products);
    Messages.reduce(traces.values());
    Operations operations = new Operations();
    List<Span> roots = SpanTrees.roots(traces, operations, draft);
    if (roots.isEmpty() && !inputs.isEmpty()) {
      throw new ImportException(
          inputs.get(0).name(),
          spans == 0
              ? "There are no spans. Maybe the query matched no trace. " + FORMATS
              : "No trace has a root span with a timestamp. Maybe export whole traces.");
    }
    roots.sort(
        Comparator.<Span>comparingLong(root -> root.startMicros)
            .thenComparingLong(root -> root.trace));
    List<Visit> visits = Visits.of(roots, operations, peers, draft);
    List<Traces.Request> requests = new ArrayList<>();
    for (int i = 0; i < roots.size(); i++) {
      Span root = roots.get(i);
      // The sample is chosen by the first hash.
      long hash = Sample.mix(Sample.mix(root.trace) + 1);
      requests.add(new Traces.Request(hash, root.file, sampledShare(root), visits.get(i)));
    }
    return new Traces(List.copyOf(requests), sample.share(), draft);
  }

  /** A proxy at the root may not say what the first application below it does. */
  private static @Nullable Double sampledShare(Span span) {
    Double share = span.sampledShare();
    return share != null || span.children.size() != 1 ? share : sampledShare(span.children.get(0));
  }
}

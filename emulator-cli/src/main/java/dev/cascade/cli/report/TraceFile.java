package dev.cascade.cli.report;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.cascade.engine.RequestSpan;
import dev.cascade.property.Stretch;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.SideBySide;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;

/**
 * {@code trace.json.gz}: a run in Chrome's trace event format, for Perfetto and other viewers.
 * Faults and operators are tracks of one trace process, properties of another. Each host is a trace
 * process with one thread per emulated process, showing the events kept in the journal. Requests
 * are spans on the calling host, asynchronous because they overlap.
 */
public final class TraceFile {
  /** The file's name in the run's folder. */
  public static final String FILE = "trace.json.gz";

  private static final int METHOD = 1;
  private static final int PROPERTIES = 2;
  private static final int FIRST_HOST = 3;

  private final JsonGenerator json;
  private final Map<String, Integer> hosts = new TreeMap<>();
  private final Map<String, Integer> threads = new TreeMap<>();

  private TraceFile(JsonGenerator json) {
    this.json = json;
  }

  /** Starts writing the file of an unfinished folder, in the background. */
  public static void begin(RunFolder folder, RunResult.Requests requests, SideBySide background) {
    WholeFiles.Bytes content =
        file -> {
          try (OutputStream out = new GZIPOutputStream(file);
              JsonGenerator json = RunJson.MAPPER.getFactory().createGenerator(out)) {
            new TraceFile(json).write(folder.journal(), folder.results(), requests);
          }
        };
    Path path = folder.path().resolve(FILE);
    background.begin(path, new WholeFiles(WholeFiles.OTHER_OUT).addBytes(path, content));
  }

  private void write(List<JournalEntry> journal, Results results, RunResult.Requests requests)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("displayTimeUnit", "ms");
    json.writeArrayFieldStart("traceEvents");
    method(new History(journal, results.virtualTime()));
    properties(results.properties());
    for (JournalEntry entry : journal) {
      if (entry.kind() == JournalEntry.Kind.EVENT) {
        event(entry);
      }
    }
    int number = 0;
    for (RequestSpan span : requests.kept()) {
      request(span, "0x" + Integer.toHexString(++number));
    }
    json.writeEndArray();
    json.writeObjectFieldStart("otherData");
    json.writeNumberField("requests", requests.kept().size());
    json.writeNumberField("requestsLeftOut", requests.leftOut());
    json.writeEndObject();
    json.writeEndObject();
  }

  private void method(History history) throws IOException {
    name("process_name", METHOD, 0, "method");
    List<String> kinds = List.of("fault", "operator", "action");
    for (int i = 0; i < kinds.size(); i++) {
      name("thread_name", METHOD, 1 + i, kinds.get(i));
    }
    for (History.Step step : history.steps()) {
      Double to = step.to();
      int thread = 1 + kinds.indexOf(step.kind());
      begin(step.name(), step.kind(), METHOD, thread, step.from());
      span(step.from(), to == null ? step.from() : to, to == null);
      json.writeObjectFieldStart("args");
      json.writeStringField("what", step.what());
      json.writeEndObject();
      json.writeEndObject();
    }
  }

  private void properties(List<PropertyReport> properties) throws IOException {
    name("process_name", PROPERTIES, 0, "properties");
    int thread = 0;
    for (PropertyReport property : properties) {
      String name = property.name();
      name("thread_name", PROPERTIES, ++thread, name);
      for (Stretch stretch : property.violations()) {
        begin("violated", "property", PROPERTIES, thread, Amounts.seconds(stretch.from()));
        span(Amounts.seconds(stretch.from()), Amounts.seconds(stretch.to()), false);
        json.writeEndObject();
      }
    }
  }

  /** Writes a recorded event as an instant on its process's track. */
  private void event(JournalEntry entry) throws IOException {
    double at = entry.timeNanos() / 1e9;
    Track track = track(entry.fields().getOrDefault("process", ""));
    begin(entry.name(), "event", track.host(), track.process(), at);
    span(at, at, true);
    json.writeObjectFieldStart("args");
    for (Map.Entry<String, String> field : entry.fields().entrySet()) {
      if (!field.getKey().equals("process")) {
        json.writeStringField(field.getKey(), field.getValue());
      }
    }
    json.writeEndObject();
    json.writeEndObject();
  }

  /**
   * A pair of nestable asynchronous events, {@code b} and {@code e}, that its id holds together.
   */
  private void request(RequestSpan span, String id) throws IOException {
    Track track = track(span.caller());
    begin(span.subject(), "request", track.host(), track.process(), span.fromNanos() / 1e9);
    json.writeStringField("ph", "b");
    json.writeStringField("id", id);
    json.writeObjectFieldStart("args");
    json.writeStringField("caller", span.caller());
    json.writeStringField("callee", span.callee());
    json.writeStringField("purpose", span.purpose().word());
    json.writeStringField("outcome", span.outcome());
    if (span.messages() >= 0) {
      json.writeNumberField("messages", span.messages());
      json.writeNumberField("cpuMicros", span.cpuNanos() / 1e3);
    }
    json.writeEndObject();
    json.writeEndObject();
    begin(span.subject(), "request", track.host(), track.process(), span.toNanos() / 1e9);
    json.writeStringField("ph", "e");
    json.writeStringField("id", id);
    json.writeEndObject();
  }

  /** Trace process and thread IDs of an emulated process. */
  private record Track(int host, int process) {}

  private Track track(String process) throws IOException {
    int slash = process.indexOf('/');
    String hostName = slash < 0 ? process : process.substring(0, slash);
    Integer host = hosts.get(hostName);
    if (host == null) {
      host = FIRST_HOST + hosts.size();
      hosts.put(hostName, host);
      name("process_name", host, 0, hostName);
    }
    Integer thread = threads.get(process);
    if (thread == null) {
      thread = 1 + threads.size();
      threads.put(process, thread);
      name("thread_name", host, thread, process);
    }
    return new Track(host, thread);
  }

  /** Metadata: what a process or a thread is called. */
  private void name(String what, int process, int thread, String name) throws IOException {
    json.writeStartObject();
    json.writeStringField("name", what);
    json.writeStringField("ph", "M");
    json.writeNumberField("pid", process);
    json.writeNumberField("tid", thread);
    json.writeObjectFieldStart("args");
    json.writeStringField("name", name);
    json.writeEndObject();
    json.writeEndObject();
  }

  private void begin(String name, String category, int process, int thread, double at)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("name", name);
    json.writeStringField("cat", category);
    json.writeNumberField("pid", process);
    json.writeNumberField("tid", thread);
    json.writeNumberField("ts", micros(at));
  }

  /** A complete event ({@code X}), or an instant ({@code i}) of its thread. */
  private void span(double from, double to, boolean instant) throws IOException {
    json.writeStringField("ph", instant ? "i" : "X");
    if (instant) {
      json.writeStringField("s", "t");
    } else {
      json.writeNumberField("dur", micros(to) - micros(from));
    }
  }

  private static long micros(double seconds) {
    return Math.round(seconds * 1e6);
  }
}

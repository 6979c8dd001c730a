package dev.cascade.importer.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.cascade.importer.draft.Input;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** 1 GB of traces goes through a heap of 512 MB. Prints the CPU time beside that of parsing. */
@EnabledIfSystemProperty(named = "cascade.largeTraces", matches = "true")
class LargeTraceFileIT {
  private static final int SERVICES = 6;

  @Test
  void readsAFileOfTwiceTheHeap(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("traces.json");
    write(file, 1_000_000_000);

    long parseMillis = cpuMillis("parse", file);
    long readMillis = cpuMillis("read", file);

    System.out.printf(
        "CPU time: parsing %d ms, reading %d ms: %.1f times (aim: at most 3)%n",
        parseMillis, readMillis, (double) readMillis / parseMillis);
  }

  private static long cpuMillis(String task, Path file) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseParallelGC",
                "-cp",
                System.getProperty("java.class.path"),
                Child.class.getName(),
                task,
                file.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return Long.parseLong(output.lines().reduce((first, second) -> second).orElseThrow());
  }

  /** Writes an export of Jaeger, in which one service calls the others. */
  static void write(Path file, long bytes) throws IOException {
    Random random = new Random(1);
    List<String> processes = new ArrayList<>();
    for (int i = 0; i < SERVICES; i++) {
      processes.add(
          Spans.json("'p%d':{'serviceName':'s%d','tags':[%s,%s,%s]}")
              .formatted(
                  i,
                  i,
                  tag("hostname", "s" + i + "-86bd69bdcd-z28hz"),
                  tag("ip", "10.0.1." + i),
                  tag("jaeger.version", "Go-2.30.0")));
    }
    String client = tag("span.kind", "client") + "," + tag("component", "gRPC");
    String server = tag("span.kind", "server") + "," + tag("component", "gRPC");
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write("{\"data\":[");
      long start = Spans.EPOCH_MICROS;
      for (long written = 0; written < bytes; start += 10_000) {
        long trace = random.nextLong();
        String url = tag("http.url", "/items/" + random.nextInt(1_000_000) + "?full=true");
        StringBuilder text = new StringBuilder(written == 0 ? "" : ",");
        text.append("{\"traceID\":\"").append(Long.toHexString(trace)).append("\",\"spans\":[");
        span(text, trace, trace, 0, 0, "HTTP GET", start, 9000, server + "," + url);
        for (int i = 1; i < SERVICES; i++) {
          long call = random.nextLong();
          span(
              text.append(','),
              trace,
              call,
              trace,
              0,
              "/shop.S" + i + "/Get",
              start + 1500L * i,
              1000,
              client);
          span(
              text.append(','),
              trace,
              random.nextLong(),
              call,
              i,
              "/shop.S" + i + "/Get",
              start + 1500L * i,
              800,
              server);
        }
        text.append("],\"processes\":{").append(String.join(",", processes)).append("}}");
        out.append(text);
        written += text.length();
      }
      out.write("]}");
    }
  }

  private static String tag(String key, String value) {
    return "{\"key\":\"" + key + "\",\"type\":\"string\",\"value\":\"" + value + "\"}";
  }

  private static void span(
      StringBuilder text,
      long trace,
      long id,
      long parent,
      int process,
      String name,
      long start,
      long micros,
      String tags) {
    String ids = "\"traceID\":\"" + Long.toHexString(trace) + "\",\"spanID\":\"";
    text.append('{')
        .append(ids)
        .append(Long.toHexString(id))
        .append("\",\"flags\":1,\"operationName\":\"")
        .append(name)
        .append("\",\"references\":[")
        .append(
            parent == 0
                ? ""
                : "{\"refType\":\"CHILD_OF\"," + ids + Long.toHexString(parent) + "\"}")
        .append("],\"startTime\":")
        .append(start)
        .append(",\"duration\":")
        .append(micros)
        .append(",\"tags\":[")
        .append(tags)
        .append(',')
        .append(tag("internal.span.format", "proto"))
        .append("],\"logs\":[],\"processID\":\"p")
        .append(process)
        .append("\",\"warnings\":null}");
  }

  /**
   * Does one task in a JVM of its own, and prints the CPU time with that of compiler and collector.
   */
  record Child(Path file) implements Input {
    public static void main(String[] arguments) throws IOException {
      Child input = new Child(Path.of(arguments[1]));
      if (arguments[0].equals("read")) {
        System.out.println(TraceFiles.read(List.of(input)).requests().size() + " requests");
      } else {
        long tokens = 0;
        try (JsonParser json = new JsonFactory().createParser(input.open())) {
          while (json.nextToken() != null) {
            tokens++;
          }
        }
        System.out.println(tokens + " tokens");
      }
      System.out.println(
          ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
    }

    @Override
    public String name() {
      return file.toString();
    }

    @Override
    public InputStream open() throws IOException {
      return Files.newInputStream(file);
    }

    @Override
    public @Nullable Input sibling(String name) {
      return null;
    }
  }
}

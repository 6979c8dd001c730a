package dev.cascade.run.folder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.node.RealClients.Arrival;
import dev.cascade.node.RealClients.Kind;
import dev.cascade.run.result.RunJson;
import dev.cascade.text.Masking;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The arrivals of real clients, one JSON object a line. */
final class ArrivalsFile {
  static final String NAME = "arrivals.jsonl";

  /** The field of a line whose path was saved without its secret. */
  private static final String MASKED = "masked";

  private ArrivalsFile() {}

  static void write(List<Arrival> arrivals, Writer out) throws IOException {
    for (Arrival arrival : arrivals) {
      ObjectNode line =
          RunJson.MAPPER
              .createObjectNode()
              .put("timeNanos", arrival.timeNanos())
              .put("load", arrival.load())
              .put("kind", arrival.kind().name().toLowerCase(Locale.ROOT));
      if (arrival.request() != 0) {
        line.put("request", arrival.request());
      }
      if (!arrival.path().isEmpty()) {
        line.put("path", arrival.path());
      }
      if (!arrival.method().isEmpty()) {
        line.put("method", arrival.method());
      }
      if (!Masking.masked(arrival.path()).equals(arrival.path())) {
        line.put(MASKED, true);
      }
      out.write(RunJson.line(line));
    }
  }

  /** Whether a path still has the mask of a secret. A client's own stars are none. */
  static boolean lacksSecret(Path file) throws IOException {
    try (MappingIterator<JsonNode> lines =
        RunJson.MAPPER.readerFor(JsonNode.class).readValues(file.toFile())) {
      while (lines.hasNextValue()) {
        JsonNode line = lines.nextValue();
        if (line.path(MASKED).asBoolean() && line.path("path").asText().contains(Masking.MASK)) {
          return true;
        }
      }
      return false;
    }
  }

  static List<Arrival> read(BufferedReader in) throws IOException {
    List<Arrival> arrivals = new ArrayList<>();
    long before = 0;
    for (String text = in.readLine(); text != null; text = in.readLine()) {
      JsonNode line = RunJson.MAPPER.readTree(text);
      long time = line.path("timeNanos").asLong(-1);
      if (time < before) {
        throw new IOException("line %d lacks a time in order".formatted(arrivals.size() + 1));
      }
      before = time;
      arrivals.add(
          new Arrival(
              time,
              line.path("load").asText(),
              Kind.valueOf(line.path("kind").asText().toUpperCase(Locale.ROOT)),
              line.path("request").asLong(),
              line.path("path").asText(),
              line.path("method").asText()));
    }
    return arrivals;
  }
}

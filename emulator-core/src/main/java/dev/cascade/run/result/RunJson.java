package dev.cascade.run.result;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import dev.cascade.run.Ending;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.text.Masking;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** JSON as text, and the lines of a run's journal. */
public final class RunJson {
  /** Writes JSON for files and for people: indented, numbers without exponents, no secrets. */
  public static final ObjectMapper MAPPER =
      JsonMapper.builder(JsonFactory.builder().addDecorator((_, json) -> masking(json)).build())
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .build();

  private static final ObjectWriter LINE_WRITER =
      MAPPER.writer().without(SerializationFeature.INDENT_OUTPUT);
  private static final ObjectReader LINE_READER =
      MAPPER.readerFor(new TypeReference<LinkedHashMap<String, String>>() {});

  static { // these are read back, also if a secret is such a word
    Masking.exempt(Stream.of(Ending.values()).map(Ending::word).toList());
    Masking.exempt(Stream.of(Verdict.values()).map(Verdict::word).toList());
    Masking.exempt(Stream.of(JournalEntry.Kind.values()).map(JournalEntry.Kind::word).toList());
  }

  private RunJson() {}

  /** Returns a generator that masks the secrets in its strings, and in keys with a path. */
  public static JsonGenerator masking(JsonGenerator json) {
    return new JsonGeneratorDelegate(json, false) {
      @Override
      public void writeString(@Nullable String text) throws IOException {
        super.writeString(text == null ? null : Masking.masked(text));
      }

      @Override
      public void writeFieldName(String name) throws IOException {
        super.writeFieldName(name.contains("/") ? Masking.masked(name) : name);
      }
    };
  }

  /** Returns a string that is written without masks: a saved scenario, whose keys must stay. */
  public static JsonNode unmasked(String text) {
    return new POJONode(text.toCharArray());
  }

  /**
   * The summary that {@code run -o json} prints, without an answer.
   *
   * @param folder where the run is kept, or null
   */
  public static ObjectNode summary(RunResult result, @Nullable String folder) {
    return ResultMapper.tree(RunSummary.of(result, null, folder));
  }

  /** The summary with the run's answer. */
  public static ObjectNode summary(RunResult result, Answer answer, @Nullable String folder) {
    return ResultMapper.tree(RunSummary.of(result, answer, folder));
  }

  /** One line of {@code journal.jsonl}. */
  public static ObjectNode journal(JournalEntry entry) {
    ObjectNode json = MAPPER.createObjectNode();
    json.put("time", JsonNumbers.seconds(Duration.ofNanos(entry.timeNanos())));
    json.put("kind", entry.kind().word());
    json.put("name", entry.name());
    entry.fields().forEach((key, value) -> json.put(clearOf(key), value));
    return json;
  }

  /** Reads one line of {@code journal.jsonl}. */
  public static JournalEntry journalEntry(String line) throws IOException {
    Map<String, String> fields = LINE_READER.readValue(line);
    String time = fields.remove("time");
    String kind = fields.remove("kind");
    String name = fields.remove("name");
    if (time == null || kind == null || name == null) {
      throw new IOException("a line lacks its time, kind or name");
    }
    return new JournalEntry(
        new BigDecimal(time).movePointRight(9).longValue(),
        JournalEntry.Kind.valueOf(kind.toUpperCase(Locale.ROOT).replace('-', '_')),
        name,
        fields);
  }

  /** Renames a model's field if it collides with a reserved key. */
  private static String clearOf(String key) {
    return key.equals("time") || key.equals("kind") || key.equals("name") ? key + "_" : key;
  }

  /** JSON as text, indented, with a line break at its end. */
  public static String text(Object json) {
    try {
      return MAPPER.writeValueAsString(json) + "\n";
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** JSON as text in one line. */
  public static String line(ObjectNode json) {
    try {
      return LINE_WRITER.writeValueAsString(json) + "\n";
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}

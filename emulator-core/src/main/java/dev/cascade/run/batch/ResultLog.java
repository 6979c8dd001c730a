package dev.cascade.run.batch;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.cascade.mesh.ValueMapper;
import dev.cascade.run.Emulation;
import dev.cascade.run.Ending;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.remote.ResultFormat;
import dev.cascade.scenario.EntryProgram;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.text.Masking;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file with a line for each finished run, from which an interrupted or killed batch continues.
 *
 * <p>A run is found by a digest of all that its result depends on: build, scenario, seed and
 * options. So an edited scenario or another build finds nothing and runs again, as does a line that
 * was cut off or damaged.
 */
public final class ResultLog implements AutoCloseable {
  private static final ObjectMapper MAPPER = ValueMapper.plain();

  private final Path path;
  private final String build;
  private final FileOutputStream out;
  private final RandomAccessFile in;
  private final Map<String, Line> lines = new TreeMap<>();

  /** The keys that were found since it was opened, and the length of the file at that time. */
  private final Set<String> used = new TreeSet<>();

  private final long earlierBytes;

  private int reused;
  private int saved;
  private int withheld;
  private @Nullable IOException problem;

  /** The part of a run that is saved: its brief result and its evaluation. */
  record Entry<T>(RunResult result, T value) {}

  private record Line(long offset, int length) {}

  private record Content(ByteBuffer result, ByteBuffer value) {}

  private ResultLog(Path path, String build) throws IOException {
    this.path = path;
    this.build = build;
    this.out = new FileOutputStream(path.toFile(), true);
    this.in = new RandomAccessFile(path.toFile(), "r");
    this.earlierBytes = in.length();
  }

  /**
   * Opens or creates a log. Lines that it has are kept in either case.
   *
   * @param build identifies the code that does the runs, users' models included
   * @param resume whether the runs that it has are used
   */
  public static ResultLog open(Path path, String build, boolean resume) throws IOException {
    ResultLog log = new ResultLog(path, build);
    if (resume) {
      log.index();
    }
    return log;
  }

  private void index() throws IOException {
    try (BufferedReader reader = Files.newBufferedReader(path, StandardCharsets.ISO_8859_1)) {
      long offset = 0;
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        int space = line.indexOf(' ');
        if (space > 0) {
          lines.put(line.substring(0, space), new Line(offset, line.length()));
        }
        offset += line.length() + 1;
      }
    }
  }

  /** The number of runs that it had when it was opened to resume. */
  public int earlier() {
    return lines.size();
  }

  /** The number of runs that were taken from it. */
  public synchronized int reused() {
    return reused;
  }

  /** The number of runs that were added to it. */
  public synchronized int saved() {
    return saved;
  }

  /** The number of runs that were not added, as they name a secret. */
  public synchronized int withheld() {
    return withheld;
  }

  /** The first failure to write, after which runs go on without being saved; null if none. */
  public synchronized @Nullable IOException problem() {
    return problem;
  }

  <T> @Nullable Entry<T> find(Variant variant, Emulation emulation, Evaluation<T> evaluation) {
    String key = lines.isEmpty() ? "" : key(variant, emulation);
    Line line = lines.get(key);
    if (line == null) {
      return null;
    }
    try {
      List<String> words = List.of(read(line).split(" ", -1));
      if (words.size() != 3 || !words.get(1).equals(digest(words.get(2)))) {
        return null;
      }
      Content content = MAPPER.readValue(Base64.getDecoder().decode(words.get(2)), Content.class);
      Entry<T> entry =
          new Entry<>(
              ResultFormat.read(bytes(content.result()), emulation.scenario(), emulation.options()),
              MAPPER.readValue(bytes(content.value()), evaluation.type()));
      if (!evaluation.isReusable().test(entry.value())) {
        return null;
      }
      synchronized (this) {
        reused++;
        used.add(key);
      }
      return entry;
    } catch (IOException unreadable) {
      return null;
    }
  }

  /** Writes the runs that were taken from it or added to it, as the lines of a new log. */
  public synchronized void copyUsedTo(OutputStream copy) throws IOException {
    for (String key : used) {
      copy.write(
          ("\n" + read(Objects.requireNonNull(lines.get(key))))
              .getBytes(StandardCharsets.ISO_8859_1));
    }
    in.getChannel().transferTo(earlierBytes, in.length() - earlierBytes, Channels.newChannel(copy));
  }

  private synchronized String read(Line line) throws IOException {
    byte[] bytes = new byte[line.length()];
    in.seek(line.offset());
    in.readFully(bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  /** Appends a run, unless it failed or met its time limit: another attempt may go further. */
  void save(Variant variant, Emulation emulation, Entry<?> entry) {
    Ending ending = entry.result().end().ending();
    // A control run that met the limit shows only in a missing measurement.
    boolean mayLackControl =
        emulation.options().timeLimit() != null
            && entry.result().findings().measurements().containsValue(null);
    if (ending == Ending.FAILED || ending == Ending.TIME_LIMIT || mayLackControl) {
      return;
    }
    try {
      byte[] result = ResultFormat.write(entry.result());
      byte[] value = MAPPER.writeValueAsBytes(entry.value());
      if (namesSecret(result) || namesSecret(value)) { // with a mask, it would be another result
        synchronized (this) {
          withheld++;
        }
        return;
      }
      Content content = new Content(ByteBuffer.wrap(result), ByteBuffer.wrap(value));
      String text = Base64.getEncoder().encodeToString(MAPPER.writeValueAsBytes(content));
      // The line break comes first, so that a line that was cut off does not spoil the next.
      append("\n" + key(variant, emulation) + " " + digest(text) + " " + text);
    } catch (IOException defect) {
      throw new IllegalStateException("The evaluation of a run cannot be saved.", defect);
    }
  }

  private static boolean namesSecret(byte[] cbor) throws IOException {
    try (JsonParser parser = MAPPER.createParser(cbor)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if ((token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME)
            && !Masking.masked(parser.getText()).equals(parser.getText())) {
          return true;
        }
      }
      return false;
    }
  }

  private synchronized void append(String line) {
    try {
      if (problem == null) {
        out.write(line.getBytes(StandardCharsets.ISO_8859_1));
        saved++;
      }
    } catch (IOException failed) {
      problem = failed;
    }
  }

  private String key(Variant variant, Emulation emulation) {
    Scenario scenario = emulation.scenario();
    RunOptions options = emulation.options();
    return digest(
        build + scenario.topology().stream().map(ResultLog::codeOf).collect(Collectors.joining()),
        variant.name(),
        scenario.merged(),
        String.join("+", scenario.active()),
        scenario.timing().toString(),
        emulation.earlyEnd().times().toString(),
        List.of(options.clock(), options.checked(), options.failFast()).toString());
  }

  /** Identifies the jars of an entry's program; empty if it has none. */
  public static <C> String codeOf(TopologyEntry<C> entry) {
    return EntryProgram.of(entry).stream()
        .map(EntryProgram::fingerprint)
        .collect(Collectors.joining());
  }

  /** A digest of some texts, as 32 hexadecimal digits. */
  public static String digest(String... texts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (String text : texts) {
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
      }
      return HexFormat.of().formatHex(digest.digest(), 0, 16);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    try (in) {
      out.close();
    }
  }
}

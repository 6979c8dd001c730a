package dev.cascade.linux.kernel;

import dev.cascade.linux.ptrace.Call;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The answer to each system call, from calls.txt. */
public final class CallTable {
  /** calls.txt explains them. */
  public enum Answer {
    EMULATED,
    IGNORED,
    MISSING,
    DENIED,
    REFUSED
  }

  /**
   * One call.
   *
   * @param arguments a letter for each, by which the log shows it
   * @param limit sentences for the manual; empty if it has none
   */
  public record Row(Answer answer, String arguments, String limit) {}

  private static final Map<Call, Row> ROWS = read();

  /** These fail without a stop. */
  static final List<Call> MISSING =
      Stream.of(Call.values()).filter(call -> rowOf(call).answer == Answer.MISSING).toList();

  private CallTable() {}

  public static Row rowOf(Call call) {
    return Objects.requireNonNull(ROWS.get(call));
  }

  private static Map<Call, Row> read() {
    Map<Call, Row> rows = new EnumMap<>(Call.class);
    try (InputStream in =
        Objects.requireNonNull(CallTable.class.getResourceAsStream("calls.txt"))) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (!line.isEmpty() && !line.startsWith("#")) {
          String[] cells = line.split(" +", 4);
          rows.put(
              Call.valueOf(cells[0].toUpperCase(Locale.ROOT)),
              new Row(
                  Answer.valueOf(cells[1].toUpperCase(Locale.ROOT)),
                  cells.length > 2 ? cells[2].replace("-", "") : "",
                  cells.length > 3 ? cells[3] : ""));
        }
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return rows;
  }
}

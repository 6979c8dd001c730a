package dev.cascade.cli.text;

import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Masks secrets, and prints a question mark for each character that would control a terminal.
 * Errors quote the names and contents of files that others wrote.
 */
public final class PrintableWriter extends PrintWriter {
  private final PrintWriter target;
  private final ProgressArea progress;

  public PrintableWriter(PrintWriter target) {
    this(target, new ProgressArea(target));
  }

  private PrintableWriter(PrintWriter target, ProgressArea progress) {
    super(new Filter(new PrintWriter(progress), Masking::shown), true);
    this.target = target;
    this.progress = progress;
  }

  ProgressArea progress() {
    return progress;
  }

  /** Returns a writer for results, which lets colours pass. */
  public static PrintWriter withColours(PrintWriter target) {
    return new PrintWriter(new Filter(target, PrintableWriter::shownInColours), true);
  }

  private static String shownInColours(String text) {
    return Stream.of(Wrapping.COLOUR.splitWithDelimiters(text, -1))
        .map(part -> Wrapping.COLOUR.matcher(part).matches() ? part : Masking.shown(part))
        .collect(Collectors.joining());
  }

  /** The writer for Cascade's own colours. */
  public static PrintWriter unfiltered(PrintWriter writer) {
    return writer instanceof PrintableWriter printable ? printable.target : writer;
  }

  private static final class Filter extends Writer {
    private final PrintWriter target;

    private final UnaryOperator<String> shown;

    Filter(PrintWriter target, UnaryOperator<String> shown) {
      this.shown = shown;
      this.target = target;
    }

    @Override
    public void write(char[] characters, int start, int length) {
      target.write(shown.apply(new String(characters, start, length)));
    }

    @Override
    public void flush() {
      target.flush();
    }

    @Override
    public void close() {
      target.close();
    }
  }
}

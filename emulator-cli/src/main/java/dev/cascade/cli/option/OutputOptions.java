package dev.cascade.cli.option;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cascade.cli.text.Paint;
import dev.cascade.cli.text.Screen;
import dev.cascade.run.result.RunJson;
import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Verbosity and output format options. */
public final class OutputOptions {
  /** Output format. */
  public enum Format {
    text,
    json,
    yaml
  }

  @Spec(Spec.Target.MIXEE)
  @SuppressWarnings("NullAway.Init") // picocli sets it
  private CommandSpec spec;

  @Option(
      names = {"-o", "--output"},
      defaultValue = "text",
      paramLabel = "FORM",
      description = "Output format: ${COMPLETION-CANDIDATES}.")
  public Format format = Format.text;

  @Option(
      names = {"-q", "--quiet"},
      description = "No progress.")
  public boolean quiet;

  @Option(
      names = {"-v", "--verbose"},
      description =
          "Verbose output: the full result, warnings, the journal while it runs, stack traces.")
  public boolean verbose;

  @Option(names = "--no-color", description = "No colours; NO_COLOR does the same.")
  boolean noColor;

  public Screen screen() {
    return Screen.ofProcess(spec.commandLine().getOut(), spec.commandLine().getErr());
  }

  public boolean isText() {
    return format == Format.text;
  }

  /** Whether the result is cut to one screen. Scripts read pipes, so those get all of it. */
  public boolean isOneScreen() {
    return isText() && !verbose && screen().outIsTerminal();
  }

  /** Whether progress is redrawn in place, and erased at the end. */
  public boolean erasesProgress() {
    return !verbose && screen().errIsTerminal();
  }

  /** Prints a line of progress, which at a terminal replaces the one before. */
  public void progress(String line) {
    if (erasesProgress()) {
      screen().showProgress(Wrapping.of(line, 4, screen().errColumns() - 1));
    } else {
      screen().err().println(line);
      screen().err().flush();
    }
  }

  public Paint paint() {
    String wish = System.getenv("NO_COLOR");
    boolean wanted = !noColor && (wish == null || wish.isEmpty());
    return new Paint(wanted && screen().outIsTerminal());
  }

  /** Prints results as JSON or YAML. */
  public void print(JsonNode json) {
    screen().out().print(format == Format.yaml ? yaml(json) : RunJson.text(json));
    screen().out().flush();
  }

  /** Prints a list as JSON or YAML; each item becomes a tree only while it is printed. */
  public <T> void printAll(List<T> items, Function<T, JsonNode> json) {
    PrintWriter out = screen().out();
    Iterable<JsonNode> trees = () -> items.stream().map(json).iterator();
    ObjectMapper mapper = format == Format.yaml ? yamlMapper() : RunJson.MAPPER;
    try (JsonGenerator text = RunJson.masking(mapper.createGenerator(out))) {
      mapper.writeValue(text.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET), trees);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    out.print(format == Format.yaml ? "" : "\n");
    out.flush();
  }

  /** Reads a JSON object so that it prints with the same digits. */
  public static ObjectNode parse(String json) {
    try {
      return (ObjectNode)
          RunJson.MAPPER
              .reader()
              .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
              .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
              .readTree(json);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static String yaml(JsonNode json) {
    StringWriter text = new StringWriter();
    ObjectMapper mapper = yamlMapper();
    try (JsonGenerator out = RunJson.masking(mapper.createGenerator(text))) {
      mapper.writeValue(out, json);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }

  private static ObjectMapper yamlMapper() {
    return YAMLMapper.builder()
        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
        .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
        // A trace hash may be all digits but must remain a string.
        .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
        .build();
  }
}

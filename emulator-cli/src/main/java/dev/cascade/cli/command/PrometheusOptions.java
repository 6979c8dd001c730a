package dev.cascade.cli.command;

import dev.cascade.cli.process.UsageException;
import dev.cascade.importer.MetricSources;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.metrics.Prometheus;
import dev.cascade.importer.metrics.RecordingFile;
import dev.cascade.random.DurationText;
import dev.cascade.run.IoReason;
import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which import asks a Prometheus. No error repeats a text that may be secret. */
final class PrometheusOptions {
  private static final String VARIABLE = "CASCADE_PROMETHEUS_TOKEN";
  private static final int MAX_TOKEN = 16 << 10;
  private static final String MATCHER =
      "\\s*+[a-zA-Z_]\\w*+\\s*+(=~|!~|!=|=)\\s*+(\"([^\"\\\\\\n]++|\\\\.)*+\"|'[^'\\\\\\n]*+')\\s*+";
  private static final Pattern SELECTOR = Pattern.compile(MATCHER + "(," + MATCHER + ")*+");

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description = "A Prometheus with the system's metrics; it is only read.")
  @Nullable String address;

  @Option(
      names = "--range",
      paramLabel = "TIME",
      description = "The time to fit to; 7d by default.")
  @Nullable String range;

  @Option(
      names = "--until",
      paramLabel = "INSTANT",
      description = "Its end, as 2026-03-01T12:00:00Z or in Unix seconds; now by default.")
  @Nullable String until;

  @Option(
      names = "--step",
      paramLabel = "TIME",
      description = "The time that one rate covers; two scrapes or more.")
  @Nullable String step;

  @Option(
      names = "--selector",
      paramLabel = "LABELS",
      description = "Labels that all series must have, as namespace=\"shop\".")
  @Nullable String selector;

  @Option(
      names = "--tenant",
      paramLabel = "ID",
      description = "The header X-Scope-OrgID, for Mimir or Cortex.")
  @Nullable String tenant;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "A bearer token, or user:password; by default the variable " + VARIABLE + ".")
  @Nullable Path tokenFile;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description = "Keeps the answers; as a SOURCE they give the same scenario.")
  @Nullable Path save;

  /**
   * Checks the options.
   *
   * @throws UsageException if one is invalid
   */
  MetricSources sources() {
    if (address == null) {
      if (Stream.of(range, until, step, selector, tenant, tokenFile, save)
          .anyMatch(Objects::nonNull)) {
        throw new UsageException(
            "Options such as --range and --save are for a Prometheus. Maybe add --prometheus URL?");
      }
      return new MetricSources(null, null);
    }
    if (save != null && hasOtherContent(save)) {
      throw new UsageException(
          "The file of --save (%s) exists, and has no saved metrics. Maybe name a new file?"
              .formatted(save));
    }
    if (tenant != null && !tenant.matches("[!-~]{1,500}")) {
      throw new UsageException("The --tenant must have 1 to 500 ASCII characters, and no space.");
    }
    return new MetricSources(
        new Prometheus(
            uri(address),
            token(),
            tenant,
            matchers(),
            end(),
            time("--range", range == null ? "7d" : range),
            step == null ? null : time("--step", step)),
        save);
  }

  private static boolean hasOtherContent(Path file) {
    try {
      String head = Files.isRegularFile(file) ? FileInput.named(file).head() : "";
      return !head.isEmpty() && !RecordingFile.recognises(head);
    } catch (IOException unreadable) {
      return true;
    }
  }

  private static URI uri(String text) {
    if (text.contains("@")) {
      throw new UsageException(
          "The address of --prometheus has a user or password, which others could see. Maybe put user:password into --token-file?");
    }
    URI uri;
    try {
      uri = new URI(text.replaceFirst("(/api/v1)?/*$", ""));
    } catch (URISyntaxException wrong) {
      uri = URI.create("");
    }
    if (!String.valueOf(uri.getScheme()).matches("https?")
        || uri.getHost() == null
        || uri.getPort() > 65_535
        || uri.getRawQuery() != null
        || uri.getRawFragment() != null) {
      throw new UsageException(
          "The --prometheus must be an address without a query. Maybe as in http://localhost:9090?");
    }
    return uri;
  }

  private @Nullable String token() {
    String token = System.getenv(VARIABLE);
    if (tokenFile != null) {
      try (InputStream bytes = Files.newInputStream(tokenFile)) {
        token = FileText.ofStart(bytes.readNBytes(MAX_TOKEN + 1));
      } catch (IOException failed) {
        throw new UsageException(
            "The --token-file cannot be read: %s. Maybe it names the token, and no file?"
                .formatted(IoReason.of(failed)));
      }
    } else if (token == null || token.isBlank()) {
      return null;
    }
    String bare = token.strip().replaceFirst("(?i)^Bearer +", "");
    if (bare.length() > MAX_TOKEN || !bare.matches("[ -~]+")) {
      throw new UsageException(
          "The token in %s must be one line of ASCII characters."
              .formatted(tokenFile == null ? VARIABLE : "--token-file"));
    }
    return bare;
  }

  private String matchers() {
    String inner = selector == null ? "" : selector.strip().replaceFirst("^\\{(.*)}$", "$1");
    if (selector != null && !SELECTOR.matcher(inner).matches()) {
      throw new UsageException(
          "The --selector (%s) must be labels with values in quotes. Maybe as in 'namespace=\"shop\",env=~\"prod.*\"'?"
              .formatted(selector));
    }
    return inner;
  }

  private Instant end() {
    if (until == null) {
      return Instant.now();
    }
    try {
      return until.matches("[0-9]{1,10}")
          ? Instant.ofEpochSecond(Long.parseLong(until))
          : OffsetDateTime.parse(until).toInstant();
    } catch (DateTimeParseException wrong) {
      throw new UsageException(
          "The --until (%s) is no instant. Maybe as in 2026-03-01T12:00:00Z?".formatted(until));
    }
  }

  private static Duration time(String option, String text) {
    try {
      return text.matches("[0-9]{1,3}w")
          ? Duration.ofDays(7L * Integer.parseInt(text.replace("w", "")))
          : DurationText.parse(text);
    } catch (IllegalArgumentException wrong) {
      throw new UsageException(
          "The %s (%s) is no duration. Maybe as in 7d or 90m?".formatted(option, text));
    }
  }
}

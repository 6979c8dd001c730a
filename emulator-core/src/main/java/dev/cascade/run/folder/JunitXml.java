package dev.cascade.run.folder;

import dev.cascade.engine.RunFailure;
import dev.cascade.property.Conclusion;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.run.Checks;
import dev.cascade.run.MissedFault;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.ThresholdVerdict;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.run.result.JsonNumbers;
import dev.cascade.run.result.RunInfo;
import dev.cascade.text.Masking;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Formats a run as JUnit XML for CI servers. Each property and each emergent timeline entry is a
 * test case. If a fault reached nothing, it is a skipped case, and so is each that would have
 * passed.
 */
public final class JunitXml {
  /** The file's name. */
  public static final String FILE = "junit.xml";

  private static final String UNWRITABLE =
      "[^\\t\\n\\r\\x{20}-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]";

  private JunitXml() {}

  /** A test's outcome and its XML element. */
  public enum How {
    PASSED("system-out"),
    FAILURE("failure"),
    ERROR("error"),
    SKIPPED("skipped");

    private final String element;

    How(String element) {
      this.element = element;
    }
  }

  /**
   * One test case of the report.
   *
   * @param message why it did not pass; a note or null if it did
   */
  public record TestCase(String name, How how, @Nullable String message) {
    void append(StringBuilder xml, String suite) {
      xml.append("  <testcase classname=\"").append(escape(suite));
      xml.append("\" time=\"0\" name=\"").append(escape(name)).append('"');
      if (message == null) {
        xml.append("/>\n");
        return;
      }
      // Some servers show the attribute, others the text.
      xml.append("><").append(how.element);
      if (how != How.PASSED) {
        xml.append(" message=\"").append(escape(message)).append('"');
      }
      if (how == How.ERROR || how == How.FAILURE) {
        xml.append(how == How.ERROR ? " type=\"run-failed\"" : " type=\"deviated\"");
      }
      xml.append('>').append(escape(message));
      xml.append("</").append(how.element).append("></testcase>\n");
    }
  }

  static String of(RunResult result) {
    List<TestCase> tests = new ArrayList<>();
    result.findings().properties().forEach(property -> tests.add(test(property)));
    result.findings().timeline().stream()
        .filter(entry -> entry.finding().entry().isEmergent())
        .forEach(entry -> tests.add(test(entry)));
    result.findings().checks().results().forEach(check -> tests.add(test(check)));
    List<String> missed = result.findings().missedSteps();
    if (!missed.isEmpty()) {
      String why = "Inconclusive: %s.".formatted(MissedFault.clause(missed));
      tests.replaceAll(
          test -> test.how() == How.PASSED ? new TestCase(test.name(), How.SKIPPED, why) : test);
    }
    result.findings().missedFaults().stream()
        .filter(fault -> !fault.optional())
        .forEach(fault -> tests.add(test(fault)));
    RunFailure failure = result.end().failure();
    if (failure != null && failure.kind() != RunFailure.Kind.VIOLATION) {
      tests.add(new TestCase("the run itself", How.ERROR, failure.message()));
    }
    return of(result.scenario().metadata().name(), tests, RunInfo.wallSeconds(result));
  }

  /** Formats any test cases as one suite. */
  public static String of(String suite, List<TestCase> tests, BigDecimal seconds) {
    StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    xml.append("<testsuite name=\"").append(escape(suite));
    xml.append("\" tests=\"").append(tests.size());
    xml.append("\" failures=\"").append(count(tests, How.FAILURE));
    xml.append("\" skipped=\"").append(count(tests, How.SKIPPED));
    xml.append("\" errors=\"").append(count(tests, How.ERROR));
    xml.append("\" time=\"").append(seconds.toPlainString()).append("\">\n");
    tests.forEach(test -> test.append(xml, suite));
    return xml.append("</testsuite>\n").toString();
  }

  private static long count(List<TestCase> tests, How how) {
    return tests.stream().filter(test -> test.how() == how).count();
  }

  private static TestCase test(PropertyVerdict property) {
    String message = property.conclusion().reasoning() + thresholds(property);
    return test(property.name(), property.counts(), property.conclusion(), message);
  }

  private static TestCase test(Checks.Check check) {
    return switch (check.outcome()) {
      case HOLDS -> new TestCase(check.name(), How.PASSED, null);
      case VIOLATED -> new TestCase(check.name(), How.FAILURE, check.reason());
      case UNTESTED, UNKNOWN -> new TestCase(check.name(), How.SKIPPED, check.reason());
    };
  }

  private static TestCase test(MissedFault fault) {
    String message = "It reached nothing: %s. %s".formatted(fault.reason(), fault.advice());
    return new TestCase("fault: " + fault.step(), How.SKIPPED, message);
  }

  private static TestCase test(TimelineVerdict entry) {
    String name = "timeline: " + entry.name();
    if (!entry.isScored()) {
      return new TestCase(
          name,
          How.SKIPPED,
          "Not scored: the run has a mitigation, or by chance lacks the outage.");
    }
    String reason = entry.finding().reason();
    String message = entry.conclusion().reasoning() + (reason == null ? "" : " " + reason);
    return test(name, true, entry.conclusion(), message);
  }

  private static TestCase test(String name, boolean counts, Conclusion conclusion, String message) {
    if (counts && conclusion.match() == Match.DEVIATED) {
      return new TestCase(name, How.FAILURE, message);
    }
    return counts && conclusion.match() == Match.INCONCLUSIVE
        ? new TestCase(name, How.SKIPPED, message)
        : new TestCase(name, How.PASSED, null);
  }

  /** Describes the results of the property's thresholds, if it has any. */
  private static String thresholds(PropertyVerdict property) {
    StringBuilder text = new StringBuilder();
    for (ThresholdVerdict threshold : property.thresholds()) {
      text.append(" %s: %s".formatted(threshold.limit().textWithUnit(), threshold.result().word()));
      if (threshold.measured() != null) {
        text.append(", measured ").append(JsonNumbers.of(threshold.measured()));
      }
      text.append('.');
    }
    return text.toString();
  }

  /** XML has no way to write some characters; they become a question mark. */
  private static String escape(String text) {
    return Masking.masked(text)
        .replaceAll(UNWRITABLE, "?")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}

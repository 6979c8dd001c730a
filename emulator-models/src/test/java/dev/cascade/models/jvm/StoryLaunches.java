package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs stories through JUnit's launcher, and keeps their results. */
abstract class StoryLaunches {
  /** The results by the names of their tests, without the callers. */
  final Map<String, TestExecutionResult> results = new LinkedHashMap<>();

  /** The ways in which the points were judged, by the same names. */
  final Map<String, String> ways = new LinkedHashMap<>();

  /** The parameters of JUnit for the next launches. */
  final Map<String, String> settings = new LinkedHashMap<>();

  private static String nameOf(TestIdentifier test) {
    return test.getDisplayName().replaceAll(" \\(.*\\)", "");
  }

  void launch(DiscoverySelector selector, String... point) {
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selector)
            .configurationParameters(settings);
    Stream.of(point).forEach(one -> request.configurationParameter("cascade.point", one));
    AloneVerdicts verdicts = new AloneVerdicts();
    LauncherFactory.create()
        .execute(
            request.build(),
            verdicts,
            new TestExecutionListener() {
              @Override
              public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
                ways.put(nameOf(test), entry.getKeyValuePairs().get("judged"));
              }

              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getStatus() != Status.SUCCESSFUL) {
                  results.put(nameOf(test), result);
                }
              }
            });
    if (Boolean.getBoolean("cascade.compareAlone") && !settings.containsKey("cascade.short")) {
      assertThat(verdicts.differences()).isEmpty();
    }
  }

  void launch(Class<?> type, String method, String... point) {
    launch(
        Stream.of(type.getDeclaredMethods())
            .filter(one -> one.getName().equals(method))
            .map(one -> DiscoverySelectors.selectMethod(type, one))
            .findFirst()
            .orElseThrow(),
        point);
  }

  String outputOf(Class<?> type, String story) {
    PrintStream out = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      launch(type, story);
    } finally {
      System.setOut(out);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }

  List<String> namesWith(Status status) {
    return results.keySet().stream()
        .filter(name -> results.get(name).getStatus() == status)
        .toList();
  }

  /** Returns the whole report, if the failure has one. */
  String messageOf(String name) {
    Throwable failure = results.get(name).getThrowable().orElseThrow();
    boolean isBrief = failure.getMessage().startsWith("Point ") && failure.getCause() != null;
    return (isBrief ? failure.getCause() : failure).getMessage().replaceAll("\\s+", " ");
  }

  String onlyFailure() {
    assertThat(results).hasSize(1);
    assertThat(namesWith(Status.FAILED)).hasSize(1);
    return messageOf(namesWith(Status.FAILED).get(0));
  }
}

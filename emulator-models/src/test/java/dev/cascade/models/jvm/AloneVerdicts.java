package dev.cascade.models.jvm;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Listens to whole stories, and then runs each point that has taken a shortcut alone from zero. It
 * needs only JUnit, so .ci/long can launch this file on the class path of an example.
 */
final class AloneVerdicts implements TestExecutionListener {
  private static final int SAMPLE = 30;

  /** By the id of their story. The test without a fault is the first, so a point has its number. */
  private final Map<String, List<Verdict>> stories = new LinkedHashMap<>();

  private String way = "alone";

  private record Verdict(int number, String name, Status status, String way) {}

  /** Takes the names of classes. */
  static void main(String[] classes) {
    AloneVerdicts verdicts = new AloneVerdicts();
    for (String name : classes) {
      verdicts.launch(DiscoverySelectors.selectClass(name), Map.of());
    }
    List<String> differences = verdicts.differences();
    differences.forEach(System.out::println);
    System.exit(differences.isEmpty() && !verdicts.stories.isEmpty() ? 0 : 1);
  }

  private void launch(DiscoverySelector selector, Map<String, String> settings) {
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selector)
                .configurationParameters(settings)
                .build(),
            this);
  }

  @Override
  public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
    way = entry.getKeyValuePairs().getOrDefault("judged", way);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (test.isTest()) {
      List<Verdict> all =
          stories.computeIfAbsent(test.getParentId().orElseThrow(), any -> new ArrayList<>());
      all.add(new Verdict(all.size(), test.getDisplayName(), result.getStatus(), way));
    }
    way = "alone";
  }

  /** Compares a seeded sample of each story's shortcuts. */
  List<String> differences() {
    List<String> differences = new ArrayList<>();
    stories.forEach(
        (story, all) -> {
          List<Verdict> shared = new ArrayList<>(all);
          shared.removeIf(one -> one.way.equals("alone"));
          Collections.shuffle(shared, new Random(1));
          List<Verdict> sample = shared.stream().limit(SAMPLE).toList();
          Map<String, Status> alone = sample.isEmpty() ? Map.of() : aloneOf(story, sample);
          sample.stream()
              .filter(one -> one.status != alone.get(one.name))
              .map(
                  one -> "%s has %s, but alone it is %s".formatted(story, one, alone.get(one.name)))
              .forEach(differences::add);
          System.err.printf(
              "Compared %d of %d shortcuts in %s%n", sample.size(), shared.size(), story);
        });
    return differences;
  }

  /** Prints nothing, as tests read what the whole story has printed. */
  private static Map<String, Status> aloneOf(String story, List<Verdict> points) {
    String numbers = points.stream().map(one -> "" + one.number).collect(Collectors.joining(","));
    AloneVerdicts alone = new AloneVerdicts();
    PrintStream out = System.out;
    System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    try {
      alone.launch(DiscoverySelectors.selectUniqueId(story), Map.of("cascade.point", numbers));
    } finally {
      System.setOut(out);
    }
    return alone.stories.getOrDefault(story, List.of()).stream()
        .collect(Collectors.toMap(Verdict::name, Verdict::status));
  }
}

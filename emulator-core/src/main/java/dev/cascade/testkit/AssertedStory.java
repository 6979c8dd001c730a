package dev.cascade.testkit;

import dev.cascade.run.WallClock;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.study.story.StoryPage;
import dev.cascade.study.story.StoryRun;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.StorySearch;
import dev.cascade.study.story.StorySearch.Trial;
import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.opentest4j.TestAbortedException;

/** The tests of one story: its run without a fault, each point, and their sum. */
final class AssertedStory {
  private static final String FIRST = "without a fault";

  private final String test;
  private final @Nullable Duration timeLimit;
  private final WallClock clock = new WallClock();
  private final Warnings warnings;
  private final StorySearch search;
  private final Map<Trial, StoryPage.Verdict> verdicts = new LinkedHashMap<>();
  private @Nullable Path page;

  /** One line in JUnit's tree. */
  record Test(String name, Runnable run) {}

  /** Takes the test's name as Surefire has it. */
  AssertedStory(StoryMethod method, String test) {
    this.test = test;
    this.timeLimit = method.timeLimit();
    this.warnings = new Warnings(test);
    this.search =
        new StorySearch(method::system, method.terms(), one -> warnings.printAll(List.of(one)));
  }

  /**
   * Lists the steps, and returns the tests.
   *
   * @param selected the number of a point, or a part of the names of some; null for all
   */
  List<Test> tests(@Nullable String selected) {
    StoryRun first = search.list();
    List<Trial> all = search.trials();
    if (all.isEmpty()) {
      return List.of(new Test(FIRST, () -> require(first, null)));
    }
    List<Test> tests = new ArrayList<>();
    if (selected == null) {
      tests.add(new Test(FIRST, () -> require(first, null)));
    }
    all.stream()
        .filter(one -> selected == null || isSelected(one, selected))
        .forEach(one -> tests.add(new Test(one.name(), () -> run(one))));
    if (tests.isEmpty()) {
      throw new ExtensionConfigurationException(
          all.stream()
              .map(one -> "  %d  %s".formatted(one.number(), one.name()))
              .collect(
                  Collectors.joining(
                      "\n",
                      "The story has no point (%s). It has these:\n".formatted(selected),
                      "")));
    }
    tests.add(new Test("all %d points".formatted(all.size()), this::sum));
    return tests;
  }

  private static boolean isSelected(Trial trial, String selected) {
    return selected.matches("\\d+")
        ? selected.equals(String.valueOf(trial.number()))
        : trial.name().contains(selected);
  }

  private void run(Trial trial) {
    if (timeLimit != null && clock.elapsed().compareTo(timeLimit) >= 0) {
      throw new TestAbortedException("The story's time limit has passed.");
    }
    require(search.run(trial), trial);
  }

  private void require(StoryRun run, @Nullable Trial trial) {
    warnings.printAll(run.result().findings().checks().unused());
    FailedRun.Failure failure = null;
    if (run.outcome() != Outcome.HOLDS && run.outcome() != Outcome.SKIPPED) {
      StoryRun listing = trial == null ? null : search.listings().get(trial.mode());
      failure =
          new StoryFailure(run, search.lastMode(), trial, listing, test)
              .save(trial == null ? null : page());
    }
    if (trial != null) {
      verdicts.put(
          trial,
          new StoryPage.Verdict(
              run.outcome(), failure == null ? "" : String.valueOf(failure.getMessage())));
      writePage();
    }
    if (failure != null) {
      throw failure;
    } else if (run.outcome() == Outcome.SKIPPED) {
      throw new TestAbortedException(run.reason());
    }
  }

  private Path page() {
    if (page == null) {
      String scenario =
          search.listings().values().iterator().next().result().scenario().metadata().name();
      page =
          FailedRun.folder()
              .resolve(scenario)
              .resolve(
                  test.substring(test.lastIndexOf('.') + 1).replaceAll("[^\\w]+", "-") + ".html");
    }
    return page;
  }

  private void writePage() {
    try {
      Files.createDirectories(Objects.requireNonNull(page().getParent()));
      new WholeFiles("choose another folder with -Dcascade.runs")
          .add(page(), StoryPage.of(test, headline(), search, verdicts))
          .write();
    } catch (IOException | WriteException unsaved) {
      warnings.printAll(List.of("The story's page is not saved: " + unsaved.getMessage()));
    }
  }

  private long count(Outcome outcome) {
    return verdicts.values().stream().filter(one -> one.outcome() == outcome).count();
  }

  private String headline() {
    int all = search.trials().size();
    List<String> parts =
        new ArrayList<>(List.of("%d of %d points hold".formatted(count(Outcome.HOLDS), all)));
    for (Outcome outcome :
        List.of(Outcome.VIOLATED, Outcome.INCONCLUSIVE, Outcome.REFUSED, Outcome.SKIPPED)) {
      if (count(outcome) > 0) {
        parts.add(count(outcome) + " " + outcome.name().toLowerCase(Locale.ROOT));
      }
    }
    if (verdicts.size() < all) {
      parts.add((all - verdicts.size()) + " not tried");
    }
    return String.join(", ", parts);
  }

  /** It passes only if all points hold. Those that have failed have said so themselves. */
  private void sum() {
    boolean isWhole = count(Outcome.HOLDS) == search.trials().size();
    Optional<String> problem =
        count(Outcome.HOLDS) > 0 && count(Outcome.HOLDS) == verdicts.size()
            ? search.confirm()
            : Optional.empty();
    if (problem.isPresent()) {
      throw new AssertionError(
          String.join("\n", Wrapping.ofLines("The story is inconclusive. " + problem.get())));
    }
    writePage();
    List<String> lines = new ArrayList<>(Wrapping.ofLines("%s: %s.".formatted(test, headline())));
    lines.add(
        "  steps        %d"
            .formatted(search.trials().stream().map(one -> one.point().step()).distinct().count()));
    lines.add(
        "  left out     %d sends and writes that an idle system has too"
            .formatted(
                search.listings().values().stream().mapToInt(one -> one.watch().leftOut()).sum()));
    lines.add("  page         " + page().toUri());
    lines.forEach(System.out::println);
    if (!isWhole) {
      throw new TestAbortedException("Only " + headline() + ".");
    }
  }
}

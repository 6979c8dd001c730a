package dev.cascade.testkit;

import dev.cascade.run.ProgramMishaps;
import dev.cascade.run.WallClock;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.batch.RunsAhead;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.opentest4j.TestAbortedException;

/** The tests of one story: its run without a fault, each point, and their sum. */
final class AssertedStory implements AutoCloseable {
  private static final String FIRST = "without a fault";

  private final String test;
  private final @Nullable Duration timeLimit;
  private final WallClock clock = new WallClock();
  private final Warnings warnings;
  private final StorySearch search;
  private final Map<Trial, StoryPage.Verdict> verdicts = new LinkedHashMap<>();
  private @Nullable RunsAhead<Trial, StoryRun> ahead;
  private @Nullable Path page;
  private boolean hasKeptLog;
  private boolean isPartial;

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
   * @param selected the numbers of points as in 2,5-9, or a part of their names; null for all
   */
  List<Test> tests(@Nullable String selected) {
    isPartial = selected != null;
    StoryRun first = search.list();
    List<Trial> all = search.trials();
    if (all.isEmpty()) {
      return List.of(new Test(FIRST, () -> requireWithoutPoints(first)));
    }
    List<Trial> wanted =
        all.stream().filter(one -> selected == null || isSelected(one, selected)).toList();
    ahead =
        new RunsAhead<>(wanted, AssertedSearch.threadsFor(first.result().scenario()), search::run);
    List<Test> tests = new ArrayList<>();
    if (selected == null) {
      tests.add(new Test(FIRST, () -> require(first, null)));
    }
    wanted.forEach(one -> tests.add(new Test(one.name(), () -> run(one))));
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
    tests.add(
        new Test(
            all.size() == 1 ? "its 1 point" : "all %d points".formatted(all.size()), this::sum));
    return tests;
  }

  private static boolean isSelected(Trial trial, String selected) {
    if (!selected.matches("\\d{1,9}(-\\d{1,9})?(,\\d{1,9}(-\\d{1,9})?)*")) {
      return trial.name().contains(selected) || trial.lastingName().equals(selected);
    }
    return Stream.of(selected.split(",", -1))
        .map(range -> range.split("-", -1))
        .anyMatch(
            ends ->
                Integer.parseInt(ends[0]) <= trial.number()
                    && trial.number() <= Integer.parseInt(ends[ends.length - 1]));
  }

  private void run(Trial trial) {
    if (timeLimit != null && clock.elapsed().compareTo(timeLimit) >= 0) {
      throw new TestAbortedException("The story's time limit has passed.");
    }
    StoryRun run = Objects.requireNonNull(ahead).take(trial);
    if (run.outcome() == Outcome.VIOLATED && count(Outcome.VIOLATED) == 0) {
      System.out.printf(
          Locale.ROOT,
          "Point %d is violated. A repeat with fresh classes now checks that.%n",
          trial.number());
    }
    require(search.checked(trial, run), trial);
  }

  private void require(StoryRun run, @Nullable Trial trial) {
    warnings.printAll(run.result().findings().checks().unused());
    if (run.outcome() == Outcome.HOLDS
        && !hasKeptLog
        && !ProgramMishaps.countsOf(run.result()).isEmpty()) {
      hasKeptLog = true;
      new FailedRun(run.result(), test).keep().forEach(System.err::println);
    }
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

  private void requireWithoutPoints(StoryRun run) {
    require(run, null);
    requireRightClasses();
  }

  private void requireRightClasses() {
    Optional<String> problem = search.confirm();
    if (problem.isPresent()) {
      throw new AssertionError(
          String.join("\n", Wrapping.ofLines("The story is inconclusive. " + problem.get())));
    }
  }

  @Override
  public void close() {
    if (ahead != null) {
      ahead.close();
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
                  test.substring(test.lastIndexOf('.') + 1).replaceAll("[^\\w]+", "-")
                      + (isPartial ? "-selected.html" : ".html"));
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
    close();
    if (count(Outcome.HOLDS) > 0 && count(Outcome.HOLDS) == verdicts.size()) {
      requireRightClasses();
    }
    writePage();
    List<String> lines = new ArrayList<>(Wrapping.ofLines("%s: %s.".formatted(test, headline())));
    lines.add(
        "  steps        %d"
            .formatted(search.trials().stream().map(one -> one.point().step()).distinct().count()));
    lines.add(
        "  left out     %d, as an idle system sends and writes them too"
            .formatted(
                search.listings().values().stream().mapToInt(one -> one.watch().leftOut()).sum()));
    lines.add("  page         " + page().toUri());
    lines.forEach(System.out::println);
    if (!isWhole) {
      throw new TestAbortedException(headline() + ".");
    }
  }
}

package dev.cascade.testkit;

import dev.cascade.run.ProgramMishaps;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.remote.Workers;
import dev.cascade.study.story.Leak;
import dev.cascade.study.story.Point;
import dev.cascade.study.story.Proposal;
import dev.cascade.study.story.StoryLoop;
import dev.cascade.study.story.StoryRun;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.StorySystem;
import dev.cascade.study.story.StoryTerms;
import dev.cascade.study.story.StoryVerdict;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.opentest4j.TestAbortedException;

/** The tests of one story: its run without a fault, each point, and their sum. */
final class AssertedStory implements AutoCloseable {
  private static final String FIRST = "without a fault";

  private final StoryMethod method;
  private final String test;
  private final String shortName;
  private final Choice choice;
  private final @Nullable Duration timeLimit;
  private final Warnings warnings;
  private final StorySystem system;
  private final StoryTerms terms;
  private final StoryLoop loop;
  private String scenario = "";
  private boolean hasKeptLog;

  /** False in a rerun of failed tests, and if points are chosen. */
  private boolean hasRunFirst;

  /**
   * One line in JUnit's tree.
   *
   * @param way says afterwards how a point was judged
   */
  record Test(String name, Runnable run, Supplier<Optional<String>> way) {
    Test(String name, Runnable run) {
      this(name, run, Optional::empty);
    }
  }

  /**
   * The points that a build asks for.
   *
   * @param isHiddenFromGradle whether Gradle runs the test, and does not know of this choice
   */
  record Choice(StoryLoop.Selection selection, boolean isHiddenFromGradle) {
    boolean takesAll() {
      return selection.points() == null;
    }
  }

  /** Takes the test's name as Surefire has it. */
  AssertedStory(StoryMethod method, String test, Choice choice) {
    this.method = method;
    this.test = test;
    this.shortName = test.substring(test.lastIndexOf('.') + 1);
    this.choice = choice;
    this.timeLimit = method.timeLimit();
    this.warnings = new Warnings(test);
    this.system = method.system();
    this.terms = method.terms();
    this.loop = new StoryLoop(shortName, system, terms, this::warn, AssertedStory::print);
  }

  private static void print(String line) {
    System.out.println(Masking.shown(line));
  }

  private synchronized void warn(String warning) {
    warnings.printAll(List.of(warning));
  }

  /** Lists the steps, and returns the tests. Takes null if no other JVM is asked for. */
  List<Test> tests(@Nullable Supplier<Workers> workers) {
    if (workers != null && terms.only().isEmpty()) {
      AssertedSearch.sharedStateOf(system.plain())
          .ifPresentOrElse(
              shared -> warn("All points run in this JVM, as they share %s.".formatted(shared)),
              () -> loop.share(method.recipe(), workers.get()));
    }
    StoryRun first = loop.list(choice.selection, AssertedSearch.threadsFor(system.plain()));
    scenario = first.result().scenario().metadata().name();
    int all = loop.points().size();
    if (all == 0) {
      return List.of(new Test(FIRST, () -> requireWithoutPoints(first)));
    }
    List<Test> tests = new ArrayList<>();
    if (choice.takesAll()) {
      tests.add(
          new Test(
              FIRST,
              () -> {
                hasRunFirst = true;
                require(first, null);
              }));
    }
    try {
      loop.begin(choice.selection)
          .forEach(
              point ->
                  tests.add(
                      new Test(
                          Masking.shown(point.name()), () -> run(point), () -> loop.wayOf(point))));
    } catch (IllegalArgumentException unknown) {
      throw new ExtensionConfigurationException(String.valueOf(unknown.getMessage()), unknown);
    }
    tests.add(new Test(all == 1 ? "its 1 point" : "all %d points".formatted(all), this::sum));
    return tests;
  }

  /** A rerun has no limit, as Surefire would take a skipped point for one that has recovered. */
  private void run(Point point) {
    boolean isRerun = choice.takesAll() && !hasRunFirst;
    if (timeLimit != null && !isRerun && loop.elapsed().compareTo(timeLimit) >= 0) {
      throw new TestAbortedException("The story's time limit has passed.");
    }
    try {
      StoryLoop.Tried tried = loop.tryPoint(point);
      StoryRun run = tried.run();
      if (!tried.brief().isEmpty()) {
        // A build ends with the messages of its failed tests, so the whole report is the cause.
        Throwable report = run == null ? null : withoutStack(saved(run, point));
        throw withoutStack(new FailedRun.Failure(String.join("\n", tried.brief()), report));
      } else if (run != null) {
        require(run, point);
      }
    } finally {
      writePage();
    }
  }

  private static FailedRun.Failure withoutStack(FailedRun.Failure failure) {
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  private void require(StoryRun run, @Nullable Point point) {
    if (run.outcome() == Outcome.SKIPPED) {
      throw new TestAbortedException(run.reason());
    } else if (run.outcome() != Outcome.HOLDS) {
      throw saved(run, point);
    } else if (!hasKeptLog && !ProgramMishaps.countsOf(run.result()).isEmpty()) {
      hasKeptLog = true;
      new FailedRun(run.result(), test).keep().forEach(System.err::println);
    }
  }

  private FailedRun.Failure saved(StoryRun run, @Nullable Point point) {
    List<String> lines = new ArrayList<>(loop.failureOf(run));
    if (point != null) {
      lines.add("To keep this point as a regression test, add to @AtEachStep:");
      lines.add(
          "  only = \"%s\""
              .formatted(
                  Masking.shown(point.lastingName()).replace("\\", "\\\\").replace("\"", "\\\"")));
      if (!loop.acceptanceOf(run).isEmpty()) {
        lines.add("To accept it as a known bug, add this with a reason to");
        lines.add("  " + method.approvalsFile() + ":");
        loop.acceptanceOf(run).forEach(line -> lines.add("    " + line));
      }
      lines.add("To run it alone:");
      lines.add(
          "  mvn test -Dtest='%s' -D%s=%d"
              .formatted(shortName, StoryExtension.POINT, point.number()));
    }
    lines.add("Files:");
    if (point != null) {
      lines.add("  story: " + page().toUri());
    }
    FailedRun.Failure failure = saved(run, lines);
    if (point != null) {
      loop.describe(point, String.valueOf(failure.getMessage()));
    }
    return failure;
  }

  private FailedRun.Failure saved(StoryRun run, List<String> lines) {
    Optional<Explanation> explanation =
        run.violated()
            .filter(any -> run.outcome() == Outcome.VIOLATED)
            .map(name -> new Explanation(run.result(), name));
    return new FailedRun(run.judgedResult(), test).saved(lines, explanation.orElse(null), false);
  }

  private void requireWithoutPoints(StoryRun run) {
    require(run, null);
    StoryVerdict verdict = loop.finish();
    verdict.doubt().ifPresent(AssertedStory::failAsInconclusive);
    Wrapping.ofLines(test + " holds without a fault.").forEach(AssertedStory::print);
    verdict.text().forEach(AssertedStory::print);
  }

  private static void failAsInconclusive(String reason) {
    throw new AssertionError(
        String.join("\n", Wrapping.ofLines(Masking.shown("The story is inconclusive. " + reason))));
  }

  @Override
  public void close() {
    loop.close();
  }

  /** Only a run of the whole story may replace its page. */
  private Path page() {
    return FailedRun.folder()
        .resolve(scenario)
        .resolve(
            shortName.replaceAll("[^\\w]+", "-")
                + (!hasRunFirst
                    ? "-selected.html"
                    : choice.selection.isShort() ? "-short.html" : ".html"));
  }

  private void writePage() {
    try {
      Files.createDirectories(Objects.requireNonNull(page().getParent()));
      new WholeFiles("choose another folder with -Dcascade.runs").add(page(), loop.page()).write();
    } catch (IOException | WriteException unsaved) {
      warn("The story's page is not saved: " + unsaved.getMessage());
    }
  }

  /** It passes only if all points hold. Those that have failed have said so themselves. */
  private void sum() {
    StoryVerdict verdict = loop.finish();
    verdict.doubt().ifPresent(AssertedStory::failAsInconclusive);
    writePage();
    Wrapping.ofLines("%s: %s.".formatted(test, verdict.headline())).forEach(AssertedStory::print);
    verdict.text().forEach(AssertedStory::print);
    System.out.println("  page         " + page().toUri());
    verdict.causeLines().forEach(AssertedStory::print);
    try {
      Proposal.save(verdict, terms.approvals(), page(), method.approvalsFile())
          .forEach(AssertedStory::print);
    } catch (WriteException unsaved) {
      warn("The proposed approvals are not saved: " + unsaved.getMessage());
    }
    Leak leak = verdict.leak().orElse(null);
    if (leak != null) {
      List<String> lines = new ArrayList<>(leak.lines());
      lines.add("Files:");
      throw saved(leak.run(), lines);
    } else if (verdict.kind() == StoryVerdict.Kind.INCONCLUSIVE) {
      failAsInconclusive(
          "%s. %sTo try the rest:\n  -D%s=%s"
              .formatted(
                  verdict.headline(),
                  timeLimit == null ? "" : "Maybe raise its timeLimit, or leave that out? ",
                  StoryExtension.POINT,
                  verdict.untriedRanges()));
    } else if (verdict.kind() == StoryVerdict.Kind.PARTIAL && choice.isHiddenFromGradle) {
      failAsInconclusive(
          """
          The chosen points hold. But Gradle does not know of CASCADE_POINT, and after a pass it would skip the next run of all points. Maybe add this to the test task?
            systemProperty("cascade.point", System.getenv("CASCADE_POINT") ?: "")""");
    } else if (verdict.kind() != StoryVerdict.Kind.HOLDS) {
      throw new TestAbortedException(verdict.headline() + ".");
    }
  }
}

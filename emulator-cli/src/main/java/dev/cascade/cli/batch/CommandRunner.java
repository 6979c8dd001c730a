package dev.cascade.cli.batch;

import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ResumeOption;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Interrupts;
import dev.cascade.cli.text.FailureReport;
import dev.cascade.cli.text.Figures;
import dev.cascade.engine.RunFailure;
import dev.cascade.run.Checks;
import dev.cascade.run.MissedFault;
import dev.cascade.run.RunResult;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.UnmatchedCosts;
import dev.cascade.run.remote.RunPool;
import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Runner} of a command. It stops at Ctrl-C, saves results for {@code --resume}, prints
 * progress and failures, and knows the exit code that its runs demand.
 */
public final class CommandRunner implements Runner.Listener, AutoCloseable {
  private static final long PROGRESS_EVERY_NANOS = 1_000_000_000L;

  private final Runner runner;
  private final OutputOptions output;
  private final Interrupts interrupts;
  private final Map<String, Integer> cutShort = new TreeMap<>();

  private final Set<String> missedSteps = new TreeSet<>();
  private @Nullable ResumeFile resumeFile;
  private @Nullable CacheFile cacheFile;
  private @Nullable Function<Finished<?>, String> repeat;
  private @Nullable Function<Finished<?>, String> remark;
  private boolean warnsOfMissedFaults;
  private long planned;
  private int done;
  private long printedNanos;
  private ExitCode gravest = ExitCode.AS_EXPECTED;
  private boolean hasReturned;
  private boolean isComplete;

  /** Runs in a pool, which is closed with it. */
  public CommandRunner(RunPool pool, OutputOptions output) {
    this.runner = Runner.on(pool).listener(this);
    this.output = output;
    this.interrupts = Interrupts.onFirst(runner::stop);
  }

  /**
   * Saves each finished run in the folder that will hold the command's results, until {@link
   * #conclude}.
   *
   * @param command the command as it is repeated, without options that change no result
   * @throws WriteException if the folder cannot be written
   */
  public void saveIn(Path folder, String command, ResumeOption resume) {
    try {
      resumeFile = new ResumeFile(folder, command, resume, output);
      runner.log(resumeFile.log());
    } catch (IOException failed) {
      throw new WriteException("folder", folder, failed, WholeFiles.OTHER_OUT);
    }
  }

  /**
   * Takes runs from a file and saves the others there, in place of {@link #saveIn}.
   *
   * @param purpose all that evaluations depend on beside their runs
   * @throws WriteException if the file cannot be written
   */
  public void keepIn(Path file, String purpose) {
    try {
      cacheFile = new CacheFile(file, purpose, output);
      runner.log(cacheFile.log());
    } catch (IOException failed) {
      throw new WriteException("file", file, failed, "choose another --cache");
    }
  }

  /** As {@link #saveIn}, for a command that can answer without writing there. */
  public void saveIfPossibleIn(Path folder, String command, ResumeOption resume) {
    try {
      saveIn(folder, command, resume);
    } catch (WriteException unwritable) {
      if (resume.isGiven) {
        throw unwritable;
      }
    }
  }

  /** Prints the first run that fails from a defect, with the command that repeats it. */
  public void reportFailures(Function<Finished<?>, String> repeatCommand) {
    repeat = repeatCommand;
  }

  /** Prints progress, once a second or with {@code -v} for each run, with a remark on the run. */
  public void reportProgress(Function<Finished<?>, String> remarkOnRun) {
    remark = remarkOnRun;
  }

  /** Warns once of each fault that reaches nothing, for a command whose result does not name it. */
  public void reportMissedFaults() {
    warnsOfMissedFaults = true;
  }

  /** Runs a study. A cost that has matched in none of its runs is reported like a failed run. */
  public <T> T run(Function<Runner, T> study) {
    UnmatchedCosts costs = new UnmatchedCosts();
    T result = runner.followedBy(costs, study);
    hasReturned = true;
    if (repeat != null && !runner.isStopped()) {
      costs.problems().forEach(this::reportError);
    }
    return result;
  }

  private synchronized void reportError(String problem) {
    PrintWriter err = output.screen().err();
    Wrapping.of("cascade: " + problem, 2, 80).forEach(err::println);
    err.flush();
    gravest = gravest.or(ExitCode.USAGE);
  }

  @Override
  public synchronized void onPlanned(long runs) {
    planned += runs;
  }

  @Override
  public synchronized void onFinished(Finished<?> run) {
    done++;
    RunResult result = run.result();
    RunFailure failure = result.end().failure();
    PrintWriter err = output.screen().err();
    if (failure != null && repeat != null && gravest.compareTo(ExitCode.of(result)) < 0) {
      FailureReport.print(result, failure, repeat.apply(run), output.verbose, err);
    }
    for (MissedFault fault : result.findings().missedFaults()) {
      if (warnsOfMissedFaults && !fault.optional() && missedSteps.add(fault.step())) {
        String warning =
            "warning: The fault `%s` reached nothing (%s, seed %d): %s. %s"
                .formatted(
                    fault.step(), run.variant().name(), run.seed(), fault.reason(), fault.advice());
        Wrapping.of(warning, 2, 80).forEach(err::println);
        err.flush();
      }
    }
    if (!result.end().ending().isWhole()) {
      List<Checks.Check> violated = result.findings().checks().with(Checks.Outcome.VIOLATED);
      cutShort.merge(
          violated.isEmpty()
              ? result.end().ending().word()
              : "a violation of \"%s\"".formatted(violated.get(0).name()),
          1,
          Integer::sum);
    }
    ExitCode code = ExitCode.of(result);
    if (failure != null || code == ExitCode.TIME_LIMIT) {
      gravest = gravest.or(code);
    }
    long now = System.nanoTime();
    boolean isDue = done == 1 || done == planned || now - printedNanos > PROGRESS_EVERY_NANOS;
    if (remark != null && !output.quiet && (isDue || output.verbose)) {
      printedNanos = now;
      output.progress(
          "%d of %d runs done: %s, seed %d%s"
              .formatted(done, planned, run.variant().name(), run.seed(), remark.apply(run)));
    }
  }

  /** The gravest exit code of failed runs, time limits and Ctrl-C; verdicts do not count. */
  public synchronized ExitCode gravest() {
    return runner.isStopped() ? gravest.or(ExitCode.INTERRUPTED) : gravest;
  }

  /** The number of runs that came to their end. */
  synchronized int whole() {
    return done - cutShort.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Describes the runs that were cut short, and so left out of results; empty if none was. */
  public synchronized String cutShort() {
    return cutShort.entrySet().stream()
        .map(ending -> Figures.count(ending.getValue(), "run") + " ended by " + ending.getKey())
        .collect(Collectors.joining(", "));
  }

  @Override
  public void close() {
    runner.close();
    output.screen().eraseProgress();
    interrupts.close();
    isComplete = !runner.hasCutShort() && gravest().compareTo(ExitCode.DEVIATED) <= 0;
    if (cacheFile != null) {
      cacheFile.close(hasReturned && isComplete);
    }
    if (resumeFile != null) {
      resumeFile.tellReuse();
      if (!hasReturned) {
        resumeFile.close(false);
      }
    }
  }

  /** Notes that the folders of some runs could not be written. */
  void noteMissingFolders() {
    if (resumeFile != null) {
      resumeFile.noteMissingFolders();
    }
  }

  /**
   * Ends the command, after {@link #close}. The saved runs are removed only if printing and saving
   * its result succeeds, so that {@code --resume} has them otherwise.
   */
  public void conclude(Runnable printAndSave) {
    boolean isSaved = false;
    try {
      printAndSave.run();
      isSaved = true;
    } finally {
      if (resumeFile != null) {
        resumeFile.close(isSaved && isComplete);
      }
    }
  }
}

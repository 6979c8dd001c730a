package dev.cascade.models.validation;

import dev.cascade.run.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Measures the real programs, and writes their figures beside the predicted ones. */
@EnabledIfSystemProperty(
    named = "cascade.real",
    matches = ".+",
    disabledReason = "run by .ci/long validation")
@Tag("alone")
class RealProgramsIT {
  private static final Path OUT = Path.of("target", "validation");
  private static final int AT_ONCE = Integer.getInteger("cascade.atOnce", 6);
  private static final int TRIES = 3;

  @Test
  void printsRealFiguresBesidePredictions() throws Exception {
    List<Case> cases = chosen(List.of(System.getProperty("cascade.real").split("[ ,]+")));
    boolean records = Boolean.getBoolean("cascade.record");
    Map<Case, Figures> predictions = new LinkedHashMap<>();
    for (Case one : cases) {
      predictions.put(one, one.predict());
      if (records && one.recorded(Case.MEASURED).isEmpty() && one.recorded(Case.BLIND).isEmpty()) {
        one.record(Case.BLIND, predictions.get(one), List.of("Cascade " + Version.of()));
      }
    }
    if (Boolean.getBoolean("cascade.predictOnly")) {
      return; // the blind predictions can now be committed
    }
    checkInstalled(cases);
    // Emulations come first, so that they take no CPU from the real programs.
    Map<Case, List<Arrivals>> arrivals = new LinkedHashMap<>();
    for (Case one : cases) {
      arrivals.put(
          one,
          IntStream.rangeClosed(1, one.setup().runs())
              .mapToObj(seed -> Arrivals.of(one, seed))
              .toList());
    }
    List<Comparison> comparisons = new ArrayList<>();
    for (boolean alone : List.of(false, true)) {
      List<Case> some = cases.stream().filter(one -> one.setup().alone() == alone).toList();
      ExecutorService threads = Executors.newFixedThreadPool(alone ? 1 : AT_ONCE);
      try {
        Map<Case, List<Future<Figures>>> runs = new LinkedHashMap<>();
        some.forEach(one -> runs.put(one, submit(one, arrivals.get(one), threads)));
        for (Case one : some) {
          comparisons.add(compare(one, runs.get(one), predictions.get(one), records));
        }
      } finally {
        threads.shutdownNow();
      }
    }
    Path table = Files.writeString(OUT.resolve("table.md"), Comparison.table(comparisons));
    System.out.println("The table, and the programs' logs beside it: " + table.toAbsolutePath());
    List<Case> misleading =
        comparisons.stream()
            .filter(one -> !one.misleading().isEmpty())
            .map(Comparison::subject)
            .toList();
    System.out.printf(
        "%d of %d predictions mislead (aim: none): %s%n",
        misleading.size(), comparisons.size(), misleading);
  }

  private static List<Case> chosen(List<String> names) {
    List<Case> all = Case.all();
    for (String name : names) {
      if (all.stream().noneMatch(one -> isNamed(one, name))) {
        List<String> known = all.stream().map(Case::experiment).distinct().toList();
        throw new AssertionError(
            "There is no case (%s). Maybe all, EXPERIMENT/VARIANT, or one of %s?"
                .formatted(name, known));
      }
    }
    return all.stream().filter(one -> names.stream().anyMatch(name -> isNamed(one, name))).toList();
  }

  private static boolean isNamed(Case one, String name) {
    return List.of("all", one.experiment(), one.toString()).contains(name);
  }

  private static void checkInstalled(List<Case> cases) {
    Stream<String> programs =
        cases.stream()
            .flatMap(one -> one.procedure().software(one.setup()).stream())
            .filter(software -> software.find().isEmpty())
            .map(software -> software.packages);
    Stream<String> applications =
        cases.stream()
            .flatMap(one -> Stream.ofNullable(one.setup().application()))
            .flatMap(application -> application.missingPackages().stream());
    List<String> missing = Stream.concat(programs, applications).distinct().toList();
    if (!missing.isEmpty()) {
      throw new AssertionError(
          "Programs are missing. On Debian: apt-get install " + String.join(" ", missing));
    }
  }

  private static List<Future<Figures>> submit(
      Case one, List<Arrivals> arrivals, ExecutorService threads) {
    List<Future<Figures>> runs = new ArrayList<>();
    for (int run = 1; run <= arrivals.size(); run++) {
      int seed = run;
      runs.add(threads.submit(() -> measure(one, arrivals.get(seed - 1), seed)));
    }
    return runs;
  }

  private static Figures measure(Case one, Arrivals arrivals, long seed)
      throws IOException, InterruptedException {
    for (int tries = 1; ; tries++) {
      Path logs = OUT.resolve(one + "-" + seed);
      try (Processes processes = new Processes(logs, one.setup().values())) {
        Figures figures = one.procedure().measure(one.setup(), arrivals, processes, seed);
        processes.checkAlive();
        return figures;
      } catch (Procedure.TooBusy e) {
        if (tries == TRIES) {
          throw new IOException(
              one + ": " + e.getMessage() + " Maybe lower AT_ONCE, or stop other work.", e);
        }
        System.out.println(one + ": " + e.getMessage() + " The run is repeated.");
      }
    }
  }

  private static Comparison compare(
      Case one, List<Future<Figures>> runs, Figures predicted, boolean records)
      throws IOException, InterruptedException, ExecutionException {
    Figures real = new Figures();
    for (Future<Figures> run : runs) {
      real.add(run.get());
    }
    if (records) {
      List<String> versions = new ArrayList<>(one.procedure().versions(one.setup()));
      versions.add("Linux " + System.getProperty("os.version").replaceAll("-.*", ""));
      one.record(Case.MEASURED, real, versions);
    }
    Comparison comparison = new Comparison(one, real, predicted);
    System.out.print(comparison.text());
    return comparison;
  }
}

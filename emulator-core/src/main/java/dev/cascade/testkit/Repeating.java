package dev.cascade.testkit;

import dev.cascade.node.Model;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.run.Shell;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceConfigurationError;
import org.jspecify.annotations.Nullable;

/**
 * Builds the command that repeats a test's run: from its scenario file if that suffices, otherwise
 * by rerunning the test.
 */
final class Repeating {
  /** The package prefix of the built-in models, which the command line always has. */
  private static final String OWN_MODELS = "dev.cascade.models.";

  private Repeating() {}

  /**
   * Returns the command. User-defined behaviors are in no file, so for them it reruns the test.
   *
   * @param file where the scenario is kept
   * @param test the test that made the run; null if there was none
   */
  static String command(RunResult result, Path file, @Nullable String test) {
    Scenario scenario = result.scenario();
    if (scenario.arrivals() != null && isSaidBy(scenario, file)) {
      return "./cascade replay " + Shell.quoted(String.valueOf(file.getParent()));
    }
    if (isSaidBy(scenario, file)) {
      String checked = result.options().checked() ? " --check" : "";
      String time = result.options().isRealTime() ? " --time real" : "";
      return "./cascade run %s --seed %d%s%s"
          .formatted(Shell.quoted(file.toString()), scenario.timing().seed(), time, checked);
    }
    return test == null
        ? "the code that built the scenario (%s), with seed %d"
            .formatted(scenario.metadata().name(), scenario.timing().seed())
        : ofTest(test, System.getProperty("org.gradle.test.worker") != null);
  }

  /** The command for a test such as {@code com.example.ShopTest#survives}. */
  static String ofTest(String test, boolean isGradle) {
    return isGradle
        ? "gradle test --tests " + Shell.quoted(test.replace('#', '.'))
        : "mvn test -Dtest=" + Shell.quoted(test);
  }

  /** Whether the file, read with the models that the command line has, is the same scenario. */
  private static boolean isSaidBy(Scenario scenario, Path file) {
    try {
      ModelCatalog own =
          ModelCatalog.of(
                  ModelCatalog.load().models().values().stream()
                      .filter(Repeating::hasOwnClass)
                      .toList())
              .withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
      ScenarioSource source =
          new ScenarioSource(file.toString(), scenario.merged(), file.getParent());
      Scenario read = new ScenarioReader(own).read(source, Overrides.NONE).scenario(List.of());
      return read.hash().equals(scenario.hash());
    } catch (ScenarioException | ServiceConfigurationError | IllegalArgumentException otherwise) {
      return false;
    }
  }

  /** Whether a model is built in. One that is not registered holds a test's code. */
  static boolean isOwn(Model<?> model) {
    return hasOwnClass(model) && ModelCatalog.load().names().contains(model.name());
  }

  private static boolean hasOwnClass(Model<?> model) {
    Class<?> type = model.getClass();
    return type.getName().startsWith(OWN_MODELS) && Modifier.isPublic(type.getModifiers());
  }
}

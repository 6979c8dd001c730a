package dev.cascade.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceRule;
import java.util.List;
import java.util.stream.Stream;

/** The limits between packages that let a reader leave most of them unread. */
final class Boundaries {
  private static final String ROOT = "dev.cascade.";

  /** Packages under {@code models} that serve the incidents alone. They get fixes, no features. */
  static final List<String> CLOSED =
      List.of(
          "alarms",
          "classifier",
          "coreos",
          "deployer",
          "docker",
          "failover",
          "files",
          "fleet",
          "frontend",
          "ingestion",
          "provider",
          "sparta",
          "spartan",
          "systemd",
          "vault");

  /**
   * A class that closes a circle by using a package above its own.
   *
   * @param origin the class, with those nested in it
   * @param target the package that it uses
   */
  record Circle(String origin, String target) {
    DescribedPredicate<JavaClass> from() {
      String name = ROOT + origin;
      return describe(name, c -> Ban.isWithin(c, name));
    }

    DescribedPredicate<JavaClass> to() {
      return resideInAPackage(ROOT + target);
    }
  }

  /** The circles that are left. Lines may go; none may come. */
  static final List<Circle> CIRCLES =
      Stream.of(
              // Location, ScenarioSource, ScenarioProblem and ScenarioException are API.
              circles(
                  "scenario.config",
                  "scenario",
                  "HdrLogs Problems RecordBinder RecordShape RecordWriter Relocation"
                      + " SourceLocations Substitution Tree YamlParser"),
              // ScenarioPatch is API, and both is given to a Scenario and changes one.
              circles(
                  "scenario.patch",
                  "scenario",
                  "Change PatchFormat ScenarioDocument ScenarioPatch"),
              // Emulation and Jvms are API; they start the parts below run, which return its types.
              circles("run", "run.batch", "ControlRuns"),
              circles("run", "run.method", "DryRun Run"),
              circles("run", "run.remote", "Emulation Jvms"),
              // Engine and ShardGroup start the drivers of shards, and need the shards' internals.
              circles("engine", "engine.remote", "Engine"),
              circles(
                  "engine",
                  "engine.parallel",
                  "Engine ExploringShard Order PriorityShard Shard ShardGroup"))
          .flatMap(List::stream)
          .toList();

  private Boundaries() {}

  private static List<Circle> circles(String from, String to, String classes) {
    return Stream.of(classes.split(" ")).map(name -> new Circle(from + "." + name, to)).toList();
  }

  static ArchRule noCircleBut(List<Circle> exceptions) {
    SliceRule rule = slices().matching(ROOT + "(**)").should().beFreeOfCycles();
    for (Circle circle : exceptions) {
      rule = rule.ignoreDependency(circle.from(), circle.to());
    }
    return rule.because(
        "a package can then be read after those below it; maybe the lower one should own an"
            + " interface, or a class sits in the wrong one of the two");
  }

  static ArchRule closedPackagesStayClosed() {
    String[] closed =
        CLOSED.stream().map(name -> ROOT + "models." + name + "..").toArray(String[]::new);
    return noClasses()
        .that()
        .resideOutsideOfPackages(closed)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(closed)
        .because(
            "they serve the incidents alone, and nobody has to read them; maybe move what you need"
                + " to a general package");
  }
}

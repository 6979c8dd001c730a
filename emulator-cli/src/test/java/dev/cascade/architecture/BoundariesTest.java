package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.cascade.architecture.Boundaries.Circle;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The lists of {@link Boundaries} are true; {@link ArchitectureTest} applies its rules. */
class BoundariesTest {
  private static final Tree PROJECT = Tree.ofThisProject();

  private static final Pattern TIER_OF_CI =
      Pattern.compile("^@(Slow|Tag\\(\"(incident|long)\"\\))$", Pattern.MULTILINE);

  @Tag("incident")
  @Test
  void seesACircleBetweenAPackageAndOneBelowIt() {
    JavaClasses circle = new ClassFileImporter().importPackages("dev.cascade.trespass.circle");
    Circle exception = new Circle("trespass.circle.below.Lower", "trespass.circle");

    assertThat(Boundaries.noCircleBut(List.of()).evaluate(circle).hasViolation()).isTrue();
    assertThat(Boundaries.noCircleBut(List.of(exception)).evaluate(circle).hasViolation())
        .isFalse();
  }

  @Tag("incident")
  @Test
  void everyExceptionIsStillNeeded() {
    assertThat(Boundaries.CIRCLES)
        .as("exceptions whose class no longer uses the package; remove them")
        .filteredOn(circle -> !exists(circle))
        .isEmpty();
  }

  private static boolean exists(Circle circle) {
    return MainClasses.ALL.stream()
        .filter(circle.from())
        .flatMap(origin -> origin.getDirectDependenciesFromSelf().stream())
        .anyMatch(use -> circle.to().test(use.getTargetClass()));
  }

  @Test
  void architectureListsTheClosedPackages() {
    List<String> listed =
        PROJECT
            .text("ARCHITECTURE.md")
            .lines()
            .filter(row -> row.contains("| closed |"))
            .flatMap(row -> Pattern.compile("`models\\.(\\w+)`").matcher(row).results())
            .map(found -> found.group(1))
            .toList();

    assertThat(listed).containsExactlyInAnyOrderElementsOf(Boundaries.CLOSED);
  }

  @ParameterizedTest
  @FieldSource("dev.cascade.architecture.Boundaries#CLOSED")
  void closedPackageLeavesItsTestsToCi(String name) {
    List<Path> files =
        PROJECT.javaFiles().stream()
            .filter(file -> file.resolveSibling("").endsWith(Path.of("models", name)))
            .toList();

    assertThat(files).isNotEmpty();
    assertThat(files)
        .as("test classes without @Tag(\"incident\")")
        .filteredOn(file -> file.toString().endsWith("Test.java"))
        .filteredOn(file -> !TIER_OF_CI.matcher(Tree.text(file)).find())
        .isEmpty();
  }
}

package dev.cascade.testkit;

import dev.cascade.run.Emulation;
import dev.cascade.scenario.ScenarioFile;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * One emulation for all tests of a class and its subclasses, for code that needs its ports before
 * any test, such as Spring's {@code @DynamicPropertySource}. Put it into a static field with
 * {@code @RegisterExtension}, in place of {@link EmulationTest}.
 *
 * <p>It is each test's first {@code Emulation} parameter. The tests take turns, and one that leaves
 * a fault in force fails. Like a context that Spring caches, it outlives the class: it ends with
 * its scenario's duration, with the JVM, or by {@link Emulation#close}.
 */
public final class SharedEmulation
    implements ParameterResolver, BeforeAllCallback, BeforeEachCallback, AfterEachCallback {
  private final Emulation emulation;

  /** The source of further parameters, without the ports and faults of the tests. */
  private final Emulation untouched;

  private final Sharing sharing;
  private volatile boolean isOfClass;

  private SharedEmulation(Emulation emulation) {
    this.emulation = emulation;
    this.untouched = copy(emulation);
    this.sharing = new Sharing(emulation, true);
  }

  /**
   * Shares an emulation of a scenario file.
   *
   * @param scenario a file from the working directory, or a resource on the class path
   * @param set values that replace those of the file: {@code duration=1h}
   */
  public static SharedEmulation of(String scenario, String... set) {
    ScenarioFile file = ScenarioFiles.read(scenario, set);
    return of(Emulation.of(file, List.of(), file.scenario(List.of()).timing().seed()));
  }

  /** Shares any emulation, such as one that is built in Java. */
  public static SharedEmulation of(Emulation emulation) {
    return new SharedEmulation(emulation);
  }

  private static Emulation copy(Emulation emulation) {
    return emulation.withSeed(emulation.scenario().timing().seed());
  }

  /** The emulation, for static methods. */
  public Emulation emulation() {
    return emulation;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Emulation.class;
  }

  @Override
  public Emulation resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return EmulationExtension.isFirst(parameter)
        ? emulation
        : OwnedEmulations.of(context).add(copy(untouched));
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (EmulationExtension.annotation(context).isPresent()) {
      throw new ExtensionConfigurationException(
          "%s has both @EmulationTest and a SharedEmulation. Maybe remove the annotation?"
              .formatted(context.getRequiredTestClass().getName()));
    }
    isOfClass = true;
    context
        .getRoot()
        .getStore(ExtensionContext.Namespace.create(SharedEmulation.class))
        .put(this, new CostCheck(emulation));
  }

  /** Runs after JUnit's last test, since nobody has to close a shared emulation. */
  @SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
  private record CostCheck(Emulation emulation)
      implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    @Override
    public void close() {
      emulation.requireMatchedCosts();
    }
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    if (!isOfClass) {
      throw new ExtensionConfigurationException(
          "The SharedEmulation of %s is made anew for each test. Maybe make its field static?"
              .formatted(test.getRequiredTestClass().getName()));
    }
    sharing.begin(test);
  }

  @Override
  public void afterEach(ExtensionContext test) {
    sharing.end(test); // also warns for further parameters, which are variants of the shared one
    OwnedEmulations.of(test).saveRunsIfFailed(test);
  }
}

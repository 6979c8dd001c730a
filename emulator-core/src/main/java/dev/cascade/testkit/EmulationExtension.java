package dev.cascade.testkit;

import dev.cascade.run.Emulation;
import dev.cascade.scenario.ScenarioFile;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Decides which emulation a parameter of an {@link EmulationTest} gets. */
final class EmulationExtension implements ParameterResolver, BeforeEachCallback, AfterEachCallback {
  /** Gives constructors the context of their test. JUnit calls it from 5.12 on. */
  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Emulation.class;
  }

  @Override
  public Emulation resolveParameter(ParameterContext parameter, ExtensionContext context) {
    OwnedEmulations owned = OwnedEmulations.of(context);
    if (!isFirst(parameter)) {
      return owned.add(create(context));
    }
    Sharing ofClass = ofEnclosingClass(context);
    if (ofClass != null && ofClass.isShared() && !owned.hasFirst()) {
      return ofClass.emulation();
    }
    Emulation first = owned.first(() -> create(context));
    if (context.getTestMethod().isEmpty()) {
      boolean isOfConstructor = parameter.getDeclaringExecutable() instanceof Constructor;
      if (isOfConstructor
          && context.getTestInstanceLifecycle().orElse(null) != Lifecycle.PER_CLASS) {
        throw new ExtensionConfigurationException(
            "An Emulation in a constructor needs JUnit 5.12 or later. Maybe take it in @BeforeEach?");
      }
      owned.offerToTests(first, isOfConstructor);
    }
    return first;
  }

  /** Whether no earlier parameter of its method or constructor is an emulation. */
  static boolean isFirst(ParameterContext parameter) {
    return Arrays.asList(parameter.getDeclaringExecutable().getParameterTypes())
            .indexOf(Emulation.class)
        == parameter.getIndex();
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    Sharing ofClass = ofEnclosingClass(test);
    if (ofClass != null) {
      ofClass.begin(test);
    }
  }

  @Override
  public void afterEach(ExtensionContext test) {
    OwnedEmulations owned = OwnedEmulations.of(test);
    Sharing ofClass = ofEnclosingClass(test);
    if (ofClass != null) {
      ofClass.end(test);
    }
    owned.warnOfUnmetFaults(test);
    owned.saveRunsIfFailed(test);
    if (ofClass != null && ofClass.isShared() && owned.hasFirst()) {
      throw new ExtensionConfigurationException(
          "The emulation of @BeforeAll was exposed after this test had got another one, whose faults miss that port. Maybe call expose() in @BeforeAll?");
    }
  }

  /** The nearest emulation of a class around this context, within the reach of its annotation. */
  private static @Nullable Sharing ofEnclosingClass(ExtensionContext context) {
    Optional<EmulationTest> asked = annotation(context);
    return context
        .getParent()
        .filter(parent -> annotation(parent).equals(asked))
        .map(
            parent -> {
              Sharing offered = OwnedEmulations.of(parent).offered();
              return offered != null ? offered : ofEnclosingClass(parent);
            })
        .orElse(null);
  }

  /** The annotation of the test's class, or else of the nearest class around it. */
  static Optional<EmulationTest> annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getTestClass(), EmulationTest.class)
        .or(() -> context.getParent().flatMap(EmulationExtension::annotation));
  }

  private static Emulation create(ExtensionContext context) {
    EmulationTest asked = annotation(context).orElseThrow();
    Variant variant = VariantsProvider.of(context);
    ScenarioFile whole = ScenarioFiles.read(asked.value(), asked.set());
    ScenarioFile file = asked.experiment().isEmpty() ? whole : whole.experiment(asked.experiment());
    List<String> mitigations = new ArrayList<>(List.of(asked.mitigations()));
    // A variant's mitigations are meant to change the values of the class.
    whole
        .overridden(
            List.of(asked.set()),
            asked.experiment().isEmpty() ? null : asked.experiment(),
            mitigations)
        .forEach(
            lost ->
                Warnings.print(context.getDisplayName(), lost.location() + ": " + lost.message()));
    mitigations.addAll(variant.mitigations());
    Long seed = variant.seed();
    if (seed == null) {
      seed = asked.seed() >= 0 ? asked.seed() : file.scenario(mitigations).timing().seed();
    }
    return Emulation.of(file, mitigations, seed);
  }
}

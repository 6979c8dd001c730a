package dev.cascade.testkit;

import dev.cascade.jvm.classes.TestClassPath;
import dev.cascade.jvm.story.StoryProgram;
import dev.cascade.jvm.story.StoryProgram.Call;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.study.story.StoryRecipe;
import dev.cascade.study.story.StorySystem;
import dev.cascade.study.story.StoryTerms;
import dev.cascade.study.story.state.Approvals;
import dev.cascade.text.Wrapping;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstanceFactory;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** A method with {@link AtEachStep}, and the system that runs it as a program. */
final class StoryMethod {
  private final Method method;
  private final AtEachStep choices;

  /** The test's class, after those in which it is nested. */
  private final List<Class<?>> classes = new ArrayList<>();

  private final List<Call> before = new ArrayList<>();
  private final List<Call> after = new ArrayList<>();

  /**
   * Reads a test.
   *
   * @throws ExtensionConfigurationException if it uses something that cannot work in the emulation
   */
  StoryMethod(ExtensionContext test) {
    method = test.getRequiredTestMethod();
    choices = AnnotationSupport.findAnnotation(method, AtEachStep.class).orElseThrow();
    for (var at = Optional.of(test); at.isPresent(); at = at.get().getParent()) {
      if (at.get().getElement().orElse(null) instanceof Class<?> type) {
        classes.add(0, type);
        refuseIf(
            at.get().getTestInstanceLifecycle().orElse(null) == TestInstance.Lifecycle.PER_CLASS,
            "Each run has its own instance of %s. Maybe put @TestInstance(PER_METHOD) on it, in place of Lifecycle.PER_CLASS?"
                .formatted(type.getSimpleName()));
      }
    }
    for (int i = 0; i < classes.size(); i++) {
      read(i);
    }
    refuseExtensions(method, method.getName());
    refuseIf(method.getParameterCount() != 1, "Its only parameter must be a Story.");
    before.add(callOf(classes.size() - 1, method));
  }

  private void read(int index) {
    Class<?> type = classes.get(index);
    String name = type.getSimpleName();
    refuseExtensions(type, name);
    for (Field field :
        ReflectionSupport.findFields(type, any -> true, HierarchyTraversalMode.TOP_DOWN)) {
      refuseExtensions(field, field.getName());
      refuseIf(
          index < classes.size() - 1 && !ModifierSupport.isStatic(field) && !field.isSynthetic(),
          "JUnit would initialize the field %s of the outer class %s outside the emulation. Maybe move it into the nested class?"
              .formatted(field.getName(), name));
    }
    refuseIf(
        Stream.of(type.getDeclaredConstructors())
            .noneMatch(one -> one.getParameterCount() == (index == 0 ? 0 : 1)),
        "JUnit cannot pass arguments into the emulation. Maybe give %s a constructor without parameters?"
            .formatted(name));
    refuseIf(
        !methodsWith(BeforeAll.class, type, HierarchyTraversalMode.TOP_DOWN).isEmpty(),
        "The @BeforeAll of %s would run outside the emulation, whose runs would see nothing of it. Maybe use @BeforeEach, or move it into %s()?"
            .formatted(name, choices.system()));
    methodsWith(BeforeEach.class, type, HierarchyTraversalMode.TOP_DOWN)
        .forEach(one -> before.add(callOf(index, one)));
    after.addAll(
        0,
        methodsWith(AfterEach.class, type, HierarchyTraversalMode.BOTTOM_UP).stream()
            .map(one -> callOf(index, one))
            .toList());
  }

  private static List<Method> methodsWith(
      Class<? extends Annotation> annotation, Class<?> type, HierarchyTraversalMode order) {
    return AnnotationSupport.findAnnotatedMethods(type, annotation, order);
  }

  private Call callOf(int instance, Method called) {
    refuseIf(
        called.getParameterCount() > 1
            || Stream.of(called.getParameterTypes()).anyMatch(type -> type != Story.class),
        "JUnit cannot pass arguments into the emulation, so %s may take only a Story."
            .formatted(called.getName()));
    return new Call(instance, called);
  }

  /** Conditions, such as that of EnabledOnOs, only decide whether the test runs. */
  private void refuseExtensions(AnnotatedElement element, String name) {
    Stream<String> extensions =
        AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream()
            .flatMap(one -> Stream.of(one.value()))
            .filter(type -> type != StoryExtension.class && !isOutside(type))
            .map(Class::getSimpleName);
    Stream<String> fields =
        Stream.of(TempDir.class, RegisterExtension.class)
            .filter(element::isAnnotationPresent)
            .map(type -> "@" + type.getSimpleName());
    Stream.concat(extensions, fields)
        .findFirst()
        .ifPresent(
            extension ->
                refuseIf(
                    true,
                    "There is %2$s on %1$s, which would act outside the emulation. Maybe create what the test needs in a field or in @BeforeEach?"
                        .formatted(name, extension)));
  }

  private static boolean isOutside(Class<?> extension) {
    return Stream.of(
            BeforeAllCallback.class,
            BeforeEachCallback.class,
            BeforeTestExecutionCallback.class,
            TestInstancePostProcessor.class,
            TestInstanceFactory.class,
            InvocationInterceptor.class,
            ParameterResolver.class)
        .noneMatch(type -> type.isAssignableFrom(extension));
  }

  private void refuseIf(boolean isWrong, String reason) {
    if (isWrong) {
      throw refusal(reason);
    }
  }

  private RuntimeException refusal(String reason) {
    return new ExtensionConfigurationException(
        String.join(
            "\n",
            Wrapping.ofLines("The story %s cannot run. %s".formatted(method.getName(), reason))));
  }

  StoryTerms terms() {
    return checked(
        () ->
            new StoryTerms(
                List.of(choices.of()),
                Stream.of(choices.faults())
                    .map(fault -> fault.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .flatMap(name -> StoryTerms.kindsOf(name).stream())
                    .toList(),
                choices.only(),
                choices.firstStart(),
                StoryTerms.faultTime("Its delayUpTo", choices.delayUpTo()),
                StoryTerms.faultTime("Its holdUpTo", choices.holdUpTo()),
                StoryTerms.faultTime("Its outageFor", choices.outageFor()),
                StoryTerms.lookAhead("Its lookAhead", choices.lookAhead()),
                choices.endStates(),
                choices.repeatable(),
                approvalsIn(approvalsFile())));
  }

  /** It lies in the folder in which the build runs its tests, which is that of the project. */
  Path approvalsFile() {
    String name = classes.stream().map(Class::getSimpleName).collect(Collectors.joining("."));
    return Path.of(System.getProperty("cascade.approvals", "src/test/cascade"))
        .resolve(name + "." + method.getName() + ".yaml");
  }

  private Approvals approvalsIn(Path file) {
    try {
      return Approvals.read(file);
    } catch (ScenarioException wrong) {
      throw new ExtensionConfigurationException(String.valueOf(wrong.getMessage()), wrong);
    }
  }

  /** Returns null if there is none. */
  @Nullable Duration timeLimit() {
    return choices.timeLimit().isEmpty()
        ? null
        : checked(() -> StoryTerms.time("Its timeLimit", choices.timeLimit(), Duration.ofDays(1)));
  }

  private <T> T checked(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException wrong) {
      throw refusal(String.valueOf(wrong.getMessage()));
    }
  }

  /** Returns the user's system, with the program that runs the method. */
  StorySystem system() {
    StorySystem system =
        StorySystem.ofMethod(
            (ScenarioBuilder)
                Objects.requireNonNull(ReflectionSupport.invokeMethod(factory(), null)),
            arguments());
    return checked(
        () -> {
          StorySystem.check(system.entries(), List.of(choices.of()));
          return system;
        });
  }

  private Method factory() {
    for (int i = classes.size() - 1; i >= 0; i--) {
      Method factory = ReflectionSupport.findMethod(classes.get(i), choices.system()).orElse(null);
      if (factory != null
          && ModifierSupport.isStatic(factory)
          && factory.getReturnType() == ScenarioBuilder.class) {
        return factory;
      }
    }
    throw refusal(
        "Its class needs a method that names the programs, as in: static ScenarioBuilder %s() { return Scenario.named(\"shop\").entry(shop.entry()); }"
            .formatted(choices.system()));
  }

  /** Returns the story for other JVMs. */
  StoryRecipe recipe() {
    Map<String, String> properties = new TreeMap<>();
    System.getProperties()
        .stringPropertyNames()
        .forEach(key -> properties.put(key, System.getProperty(key, "")));
    return new StoryRecipe(
        new StoryRecipe.Test(
            TestClassPath.of(Thread.currentThread().getContextClassLoader()).stream()
                .map(path -> path.toAbsolutePath().toString())
                .toList(),
            properties,
            factory().getDeclaringClass().getName(),
            choices.system()),
        null,
        arguments(),
        terms());
  }

  private List<String> arguments() {
    return StoryProgram.arguments(terms().hold(), classes, before, after);
  }
}

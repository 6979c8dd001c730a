package dev.cascade.testkit;

import dev.cascade.study.story.StoryLoop;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/**
 * Makes a test of each point of a story. The test's constructor and methods run only inside the
 * emulation, so their calls by JUnit are skipped.
 */
final class StoryExtension
    implements TestTemplateInvocationContextProvider, InvocationInterceptor, ParameterResolver {
  /** Selects points by their number, or by a part of their name. */
  static final String POINT = "cascade.point";

  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return true;
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    AssertedStory story =
        new AssertedStory(new StoryMethod(context), RunningTest.name(context), choiceIn(context));
    try {
      return story
          .tests(StoryWorkers.areAskedFor(context) ? () -> StoryWorkers.of(context) : null)
          .stream()
          .map(StoryExtension::contextOf)
          .onClose(story::close);
    } catch (RuntimeException | Error failed) {
      story.close();
      throw failed;
    }
  }

  /** A task's system properties are among its inputs, and its environment is not. */
  private static AssertedStory.Choice choiceIn(ExtensionContext context) {
    String points = StoryWorkers.setting(context, POINT).orElse(null);
    return new AssertedStory.Choice(
        new StoryLoop.Selection(
            points, isSet(context, "cascade.short"), isSet(context, "cascade.alone")),
        points != null
            && System.getProperty("org.gradle.test.worker") != null
            && context.getConfigurationParameter(POINT).isEmpty());
  }

  private static boolean isSet(ExtensionContext context, String key) {
    String value = context.getConfigurationParameter(key).orElse("false").strip();
    if (!value.matches("true|false")) {
      throw new ExtensionConfigurationException(
          "%s (%s) must be true or false.".formatted(key, value));
    }
    return value.equals("true");
  }

  private static TestTemplateInvocationContext contextOf(AssertedStory.Test test) {
    InvocationInterceptor runner =
        new InvocationInterceptor() {
          @Override
          public void interceptTestTemplateMethod(
              Invocation<@Nullable Void> call,
              ReflectiveInvocationContext<Method> method,
              ExtensionContext context) {
            call.skip();
            try {
              test.run().run();
            } finally {
              test.way().get().ifPresent(way -> context.publishReportEntry("judged", way));
            }
          }
        };
    return new TestTemplateInvocationContext() {
      @Override
      public String getDisplayName(int index) {
        return test.name();
      }

      @Override
      public List<Extension> getAdditionalExtensions() {
        return List.of(runner);
      }
    };
  }

  /** JUnit needs an instance, but the initializers of its fields might open real connections. */
  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> call,
      ReflectiveInvocationContext<Constructor<T>> constructor,
      ExtensionContext context)
      throws ReflectiveOperationException {
    call.skip();
    Class<T> type = constructor.getExecutable().getDeclaringClass();
    Class<?> unsafe = Class.forName("sun.misc.Unsafe");
    Field only = unsafe.getDeclaredField("theUnsafe");
    only.setAccessible(true);
    return type.cast(
        unsafe.getMethod("allocateInstance", Class.class).invoke(only.get(null), type));
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<@Nullable Void> call,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context) {
    call.skip();
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<@Nullable Void> call,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context) {
    call.skip();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Story.class;
  }

  @Override
  public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return null;
  }
}

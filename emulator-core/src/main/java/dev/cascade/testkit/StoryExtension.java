package dev.cascade.testkit;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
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

  /** The same as a variable, which Gradle passes on to its tests. */
  private static final String POINT_VARIABLE = "CASCADE_POINT";

  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return true;
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    String selected =
        context.getConfigurationParameter(POINT).orElse(System.getenv(POINT_VARIABLE));
    AssertedStory story = new AssertedStory(new StoryMethod(context), RunningTest.name(context));
    return story.tests(selected).stream().map(StoryExtension::contextOf).onClose(story::close);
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
            test.run().run();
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

package dev.cascade.study.story;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.jvm.classes.TestClassPath;
import dev.cascade.run.EmulationFactory;
import dev.cascade.run.remote.Assignment;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A worker's part in a story: it repeats the runs without a fault, and then runs points. */
public final class StoryAssignment implements Assignment {
  private final List<String> addedProperties = new ArrayList<>();
  private volatile @Nullable TestClassPath loader;
  private volatile @Nullable StorySearch search;
  private volatile boolean isStopped;

  @Override
  public byte[] prepare(byte[] terms) {
    StoryRecipe recipe = StoryMessages.read(terms, StoryRecipe.class);
    StoryRecipe.Test test = recipe.test();
    StorySystem system =
        test == null
            ? StorySystem.of(
                EmulationFactory.load().emulation(Objects.requireNonNull(recipe.scenario())),
                recipe.arguments())
            : StorySystem.ofMethod(build(test), recipe.arguments());
    StorySearch made =
        new StorySearch(system, recipe.terms(), StorySearch.Listener.NONE, () -> isStopped);
    StoryRun first = made.list(false);
    if (first.result().end().failure() != null) {
      throw new IllegalStateException(
          "Its run without a fault fails: " + first.result().end().failure().message());
    }
    search = made;
    return StoryMessages.write(FirstRuns.of(made, first));
  }

  private ScenarioBuilder build(StoryRecipe.Test code) {
    List<Path> paths = code.classPath().stream().map(Path::of).toList();
    paths.forEach(StoryAssignment::requireAllowed);
    TestClassPath test = new TestClassPath(paths, Thread.currentThread().getContextClassLoader());
    loader = test;
    Thread.currentThread().setContextClassLoader(test);
    Method factory = factoryOf(code, test);
    code.properties().forEach(this::addProperty);
    return call(factory);
  }

  /** A node runs only the code that its user has named. A JVM that a test has started runs any. */
  private static void requireAllowed(Path path) {
    Path real;
    try {
      real = path.toRealPath();
    } catch (IOException missing) {
      throw new IllegalStateException(
          "It lacks a part of the test's class path (%s). Maybe copy that to the same path there?"
              .formatted(path),
          missing);
    }
    if (!ProgramModel.isAllowed(real)) {
      throw new IllegalStateException(
          "It may not run a part of the test's class path (%s). Maybe start it with --allow-binaries, and a folder that holds that?"
              .formatted(real));
    }
  }

  private static Method factoryOf(StoryRecipe.Test recipe, TestClassPath test) {
    if (test.findResource(recipe.owner().replace('.', '/') + ".class") == null) {
      throw new IllegalStateException(
          "It lacks the test's class (%s). Maybe copy this build there?".formatted(recipe.owner()));
    }
    try {
      Method factory =
          Class.forName(recipe.owner(), false, test).getDeclaredMethod(recipe.factory());
      factory.setAccessible(true);
      return factory;
    } catch (ReflectiveOperationException missing) {
      throw new IllegalStateException(
          "It lacks the method %s() of %s. Maybe copy this build there?"
              .formatted(recipe.factory(), recipe.owner()),
          missing);
    }
  }

  /** Those that this JVM has stay as they are. */
  private synchronized void addProperty(String key, String value) {
    if (System.getProperties().putIfAbsent(key, value) == null) {
      addedProperties.add(key);
    }
  }

  private static ScenarioBuilder call(Method factory) {
    try {
      return (ScenarioBuilder) factory.invoke(null);
    } catch (InvocationTargetException | ExceptionInInitializerError failed) {
      throw new IllegalStateException("It cannot build the system: " + failed.getCause(), failed);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public byte[] run(byte[] request) {
    if (loader != null) {
      Thread.currentThread().setContextClassLoader(loader);
    }
    StorySearch prepared = Objects.requireNonNull(search);
    PointRuns.Request wanted = StoryMessages.read(request, PointRuns.Request.class);
    StoryRun run = wanted.runIn(prepared);
    // The test repeats a violation itself. A refusal may make this JVM take fresh classes.
    return StoryMessages.write(
        StoryDigest.of(run.outcome() == StoryRun.Outcome.REFUSED ? prepared.checked(run) : run));
  }

  @Override
  public void stop() {
    isStopped = true;
  }

  @Override
  public synchronized void release() {
    addedProperties.forEach(System::clearProperty);
    try {
      if (loader != null) {
        loader.close();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}

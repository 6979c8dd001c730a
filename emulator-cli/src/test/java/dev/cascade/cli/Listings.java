package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Reads and runs the code that the manual shows. */
final class Listings {
  private static final Path ROOT = Path.of("..");

  private Listings() {}

  /** Returns a page's fenced blocks whose language matches a regular expression. */
  static List<String> blocks(String page, String language) throws IOException {
    return Pattern.compile("(?s)```(?:" + language + ")\n(.*?)```")
        .matcher(Files.readString(ROOT.resolve(page)))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  /** Returns the lines of a page's first output, without the dots that mark omitted ones. */
  static List<String> output(String page) throws IOException {
    return blocks(page, "text")
        .get(0)
        .lines()
        .map(String::strip)
        .filter(line -> !line.equals("…"))
        .toList();
  }

  /** Returns the POM and the sources of an example as one text. */
  static String example(String name) throws IOException {
    Path project = ROOT.resolve("examples").resolve(name);
    StringBuilder text = new StringBuilder(Files.readString(project.resolve("pom.xml")));
    try (Stream<Path> files = Files.walk(project.resolve("src"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.toString();
  }

  /** Compiles a test class into a folder, and lets JUnit run it. */
  static TestExecutionSummary runTests(String source, Path folder, Path resources)
      throws IOException, ClassNotFoundException {
    String name =
        Pattern.compile("class (\\w+)")
            .matcher(source)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    String file = Files.writeString(folder.resolve(name + ".java"), source).toString();
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file))
        .isZero();

    var listener = new SummaryGeneratingListener();
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    URL[] classPath = {folder.toUri().toURL(), resources.toUri().toURL()};
    try (var loader = new URLClassLoader(classPath, before)) {
      Thread.currentThread().setContextClassLoader(loader);
      var tests = DiscoverySelectors.selectClass(loader.loadClass(name));
      LauncherFactory.create()
          .execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build(), listener);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
    return listener.getSummary();
  }

  static List<String> failures(TestExecutionSummary tests) {
    return tests.getFailures().stream().map(failure -> failure.getException().toString()).toList();
  }
}

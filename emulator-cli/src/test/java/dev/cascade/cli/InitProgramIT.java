package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** The bug that {@code init --program} promises. .ci/run builds the unchanged project. */
@EnabledOnOs(OS.LINUX)
class InitProgramIT {
  @TempDir private Path folder;

  @Test
  void storyFindsARepeatedTicketWithoutTheSync() throws Exception {
    Cli.Said said = new Cli(folder).call("init", "shop", "--program", "--dir", folder.toString());
    String sync = said.out().lines().filter(line -> line.endsWith(";")).findFirst().orElseThrow();
    Path server = folder.resolve("shop/src/main/java/com/example/TicketServer.java");
    Files.writeString(server, Files.readString(server).replace(sync.strip(), ""));
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String[] arguments = {
      "-proc:none",
      "-cp",
      System.getProperty("java.class.path"),
      "-d",
      classes.toString(),
      server.toString(),
      folder + "/shop/src/test/java/com/example/ShopProgramTest.java"
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

    assertThat(Listings.failures(runTests(classes)))
        .isNotEmpty()
        .allSatisfy(
            failure ->
                assertThat(failure.toString())
                    .containsIgnoringWhitespaces(
                        "power cut after 200 to POST /tickets", "[tickets] Found duplicate"));
  }

  private static TestExecutionSummary runTests(Path classes) throws Exception {
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, own)) {
      Thread.currentThread().setContextClassLoader(loader);
      var summary = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(
                      DiscoverySelectors.selectClass(
                          loader.loadClass("com.example.ShopProgramTest")))
                  .build(),
              summary);
      return summary.getSummary();
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }
}

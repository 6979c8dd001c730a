package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** The bug that {@code init --program} promises. .ci/run builds the unchanged project. */
@EnabledOnOs(OS.LINUX)
class InitProgramIT {
  @TempDir private Path folder;

  @Test
  void searchFindsARepeatedTicketWithoutTheSync() throws Exception {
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

    assertThatThrownBy(() -> runTest(classes))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(
            "\"no ticket is given twice\" is violated", "Ticket[number=", "crash of server-1");
  }

  private static void runTest(Path classes) throws Exception {
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, own)) {
      Thread.currentThread().setContextClassLoader(loader);
      Class<?> test = loader.loadClass("com.example.ShopProgramTest");
      ReflectionSupport.invokeMethod(
          test.getDeclaredMethod("noTicketIsGivenTwice"), ReflectionSupport.newInstance(test));
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }
}

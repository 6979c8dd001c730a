package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** Gradle's worker finds the points of a story, and its class path reaches the emulation. */
class StoryTest {
  static final class Server {
    public static void main(String[] none) throws IOException {
      try (ServerSocket listener = new ServerSocket(7)) {
        while (true) {
          try (Socket client = listener.accept()) {
            client.getOutputStream().write(1);
          }
        }
      }
    }
  }

  static ScenarioBuilder system() {
    return Scenario.named("story")
        .entry(JvmProgram.of("server", 1).main(Server.class).waitingForPort(7).entry());
  }

  private static int ask() throws IOException {
    try (Socket server = new Socket("server", 7)) {
      return server.getInputStream().read();
    }
  }

  @AtEachStep(of = "server", faults = AtEachStep.Fault.KILL)
  void serverComesBack(Story story) throws IOException {
    story.attempt(() -> ask() == 1);
    story.settle();
    assertEquals(1, ask());
  }
}

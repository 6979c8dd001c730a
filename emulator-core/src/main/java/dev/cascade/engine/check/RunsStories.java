package dev.cascade.engine.check;

import dev.cascade.node.Model;
import java.util.List;

/** The model that runs a test's method as a JVM program; no API. */
public interface RunsStories<C> extends ProgramModel<C> {
  /** The entry of the program that tells a story. */
  String ENTRY = "story";

  /** The entry on which the script of a story runs, if it has one. */
  String CLIENT = "story-client";

  /** Whether an entry belongs to the story, and not to its system. */
  static boolean isOwn(String entry) {
    return entry.equals(ENTRY) || entry.equals(CLIENT);
  }

  /** The same for a host. */
  static boolean isOwnHost(String host) {
    return host.equals(ENTRY + "-1") || host.equals(CLIENT + "-1");
  }

  /** Returns a model and its settings, for a program on the test's class path. */
  Program<C> program(String name, Class<?> main, List<String> arguments);

  /** The parts of an entry. */
  record Program<C>(Model<C> model, C config) {}
}

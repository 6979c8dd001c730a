package dev.cascade.engine.check;

import dev.cascade.node.Model;
import java.util.List;

/** The model that runs a test's method as a JVM program; no API. */
public interface RunsStories<C> extends ProgramModel<C> {
  /** The entry of the program that tells a story. */
  String ENTRY = "story";

  /** Returns a model and its settings, for a program on the test's class path. */
  Program<C> program(String name, Class<?> main, List<String> arguments);

  /** The parts of an entry. */
  record Program<C>(Model<C> model, C config) {}
}

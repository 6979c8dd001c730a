package dev.cascade.cli.option;

import dev.cascade.cli.process.Home;
import java.util.Iterator;

/** The names of the scenarios that come with Cascade, for shells that complete them. */
public final class ScenarioNames implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return Home.scenarioNames().iterator();
  }
}

package dev.cascade.cli.option;

import dev.cascade.cli.process.Home;
import dev.cascade.scenario.ScenarioReader;
import java.util.Iterator;

/** Shell completion candidates: the experiment names of the bundled scenarios. */
final class ExperimentNames implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return Home.scenarioNames().stream()
        .flatMap(name -> ScenarioReader.experimentNames(Home.scenario(name)).stream())
        .distinct()
        .sorted()
        .iterator();
  }
}

package com.example.orders;

import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.AtEachStep;
import dev.cascade.testkit.Story;
import org.springframework.web.client.RestClient;

/** Finds the same bugs without an assertion. */
class OrderEndStatesTest {
  RestClient http = RestClient.create("http://orders:8080");

  static ScenarioBuilder system() {
    return OrderStoriesTest.system();
  }

  @AtEachStep(of = "orders", endStates = true)
  void anOrder(Story story) {
    story.attempt(() -> http.post().uri("/orders?id=o-1&customer=c").retrieve().toBodilessEntity());
    story.settle();
  }
}

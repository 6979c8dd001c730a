package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Issue 34: each replaced pod had drop counters of its own. */
class DropSiteTest {
  @ParameterizedTest
  @CsvSource({
    "pod-web-19, pod-web-19",
    "pod-web-20, pod-web-*",
    "pod-web-100, pod-web-*",
    "pod-web-31877.consul/gossip, pod-web-*.consul/gossip",
    "kubelet/web-512/readiness-1, kubelet/web-*/readiness-1",
    "kube-proxy/30080, kube-proxy/30080"
  })
  void processesWithHighNumbersShareAPlace(String process, String place) {
    assertThat(DropSite.atProcess("rack-100", process, "", "late").kind().place())
        .isEqualTo("rack-100/" + place);
    assertThat(DropSite.at("rack-100/" + process, "", "late").kind().place())
        .isEqualTo("rack-100/" + place);
  }

  @Test
  void entriesKeepTheirNumbers() {
    assertThat(DropSite.onLink("rack-100", "rack-200", "", "cut").kind().place())
        .isEqualTo("rack-100->rack-200");
  }
}

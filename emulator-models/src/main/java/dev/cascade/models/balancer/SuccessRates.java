package dev.cascade.models.balancer;

import java.util.List;

/** Finds hosts whose requests succeed far less often than those of the other hosts. */
final class SuccessRates {
  private SuccessRates() {}

  /**
   * Returns the hosts whose success rate is more than successRateStdevFactor standard deviations
   * below the mean. Only hosts with enough requests count, and there must be enough such hosts.
   *
   * @param hosts the hosts that are not ejected
   */
  static List<UpstreamHost> outliers(OutlierDetection config, List<UpstreamHost> hosts) {
    List<UpstreamHost> judged =
        hosts.stream()
            .filter(host -> requests(host) >= Math.max(1, config.successRateRequestVolume()))
            .toList();
    if (judged.isEmpty() || judged.size() < config.successRateMinimumHosts()) {
      return List.of();
    }
    double threshold =
        threshold(
            judged.stream().map(SuccessRates::rate).toList(), config.successRateStdevFactor());
    return judged.stream().filter(host -> rate(host) < threshold).toList();
  }

  /** The rate below which a host is an outlier. */
  static double threshold(List<Double> rates, double stdevFactor) {
    double mean = rates.stream().mapToDouble(Double::doubleValue).sum() / rates.size();
    double squares = rates.stream().mapToDouble(rate -> (rate - mean) * (rate - mean)).sum();
    return mean - stdevFactor * StrictMath.sqrt(squares / rates.size());
  }

  private static int requests(UpstreamHost host) {
    return host.ejection == null ? 0 : host.ejection.requests();
  }

  private static double rate(UpstreamHost host) {
    return host.ejection == null ? 1 : host.ejection.successRate();
  }
}

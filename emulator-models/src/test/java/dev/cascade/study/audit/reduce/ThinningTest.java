package dev.cascade.study.audit.reduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.system.Part;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class ThinningTest {
  private static final String SHOP =
      """
      topology:
        - name: web
          model: service
          config:
            cores: 4
            threads: 200
            queue: {capacity: 1000}
            endpoints:
              - {path: /, cpu: {p50: 1ms, p99: 3ms}, hold: 5ms, calls: [{target: db, timeout: 2s, connectionPool: {maxConnections: 40}}]}
        - {name: db, model: database, config: {cores: 1, maxConnections: 100, queries: [{path: /, cpu: 100us}]}}
      load:
        - {name: users, executor: constant-arrival-rate, target: web, rate: 500/s, path: /}
      """;

  private static AuditedSystem subject(String spec) {
    return AuditedSystem.of(Company.read(Company.file(spec)));
  }

  private static AuditedSystem thinned(String spec, int factor) {
    AuditedSystem whole = subject(spec);
    return whole.other(whole.document().patched(new Thinning(whole).by(factor)).text());
  }

  private static Part part(AuditedSystem subject, String name) {
    return Objects.requireNonNull(subject.outline.part(name));
  }

  @Test
  void dividesTheLoadAndWhatRequestsHold() {
    AuditedSystem thin = thinned(SHOP, 20);

    assertThat(thin.outline.perSecond(part(thin, "web"))).isEqualTo(25);
    assertThat(part(thin, "web").slots()).isEqualTo(10);
    assertThat(part(thin, "db").slots()).isEqualTo(5);
    assertThat(part(thin, "web").config().declared("queue.capacity").text()).isEqualTo("50");
    Setting call = thin.outline.calls.get(0).call();
    assertThat(call.declared("connectionPool.maxConnections").text()).isEqualTo("2");
    assertThat(call.get(Key.TIMEOUT).text()).isEqualTo("2s");
  }

  /** A quarter of the cores and five times the CPU time keep their use at a 20th of the load. */
  @Test
  void keepsTheUseOfTheCores() {
    Part web = part(thinned(SHOP, 20), "web");

    assertThat(web.cores()).isEqualTo(1);
    assertThat(web.operations().get(0).get(Key.CPU).written()).isEqualTo("{p50: 5ms, p99: 15ms}");
    assertThat(web.operations().get(0).get(Key.HOLD).text()).isEqualTo("5ms");
  }

  @Test
  void serverWithJobsKeepsItsCores() {
    String spec = SHOP.replace("cores: 4", "jobs: [{name: idle, every: 100ms, cpu: 50ms}]");

    assertThat(part(thinned(spec, 20), "web").cores()).isEqualTo(4);
  }

  @Test
  void podsKeepTheCpuThatTheyRequest() {
    String text =
        new Company(1, 1, 200)
            .text()
            .replace("{requests: {cpu: 100m}}", "{requests: {cpu: 1}, limits: {cpu: 2}}");
    AuditedSystem whole = AuditedSystem.of(Company.read(text));

    assertThat(new Thinning(whole).by(10).paths())
        .isNotEmpty()
        .noneMatch(path -> path.contains("resources"));
  }

  @Test
  void dividesLimitsThatAreDefaultsOrComeFromAPreset() {
    String async = SHOP.replace("threads: 200", "threads: 2\n      style: async");
    String tomcat = SHOP.replace("threads: 200", "preset: tomcat");

    assertThat(part(thinned(async, 16), "web").slots()).isEqualTo(1024 / 16);
    assertThat(part(thinned(tomcat, 20), "web").slots()).isEqualTo(200 / 20);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rate: 500/s         | rate: 500/s          | 20",
        "cores: 4            | memory: {heap: {size: 1Gi}} | 1",
        "cores: 4            | levels: [{name: x, perRequest: {/: 1}, memory: 1B}] | 1",
        "maxConnections: 40  | maxConnections: 10   | 5",
        "rate: 500/s         | rate: 500/s, keys: {count: 400} | 4",
        "maxConnections: 40  | maxConnections: 3    | 1",
        "constant-arrival-rate, target: web, rate: 500/s | constant-vus, target: web, vus: 50 | 1",
        "load:               | 'thresholds: {http_client_requests_total: [count>5]}\nload:' | 1"
      })
  void theTightestLimitBoundsTheFactor(String old, String changed, int factor) {
    assertThat(new Thinning(subject(SHOP.replace(old, changed))).factor(100)).isEqualTo(factor);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "readiness: | sidecars: [{name: envoy, proxy: {}}], readiness:",
        "warmStart: true | apiServer: {server: {threads: 400, queue: {capacity: 400}, endpoints: [{path: /list}]}}"
      })
  void leavesProxiesAndApiServersAtFullSize(String old, String changed) {
    String text = new Company(1, 1, 200).text();
    assertThat(new Thinning(AuditedSystem.of(Company.read(text))).factor(10)).isEqualTo(10);
    assertThat(new Thinning(AuditedSystem.of(Company.read(text.replace(old, changed)))).factor(10))
        .isOne();
  }
}

package dev.cascade.importer.kubernetes;

import static dev.cascade.importer.manifest.Texts.deployment;
import static dev.cascade.importer.manifest.Texts.notesOf;
import static dev.cascade.importer.manifest.Texts.object;
import static dev.cascade.importer.manifest.Texts.read;
import static dev.cascade.importer.manifest.Texts.service;
import static dev.cascade.importer.manifest.Texts.settings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Draft.Note.Kind;
import dev.cascade.importer.draft.Keys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class MeshTest {
  private static final String API =
      (deployment("api", "api", "") + service("api"))
          .replace("{name: api}", "{name: api, namespace: shop}");

  private static String rule(String metadata, String host, String policy) {
    return object(
            "DestinationRule",
            metadata,
            "spec: {host: '%s', trafficPolicy: %s}".formatted(host, policy))
        .replace("v1", "networking.istio.io/v1");
  }

  private static String pool(int size) {
    return "{connectionPool: {tcp: {maxConnections: %d}}}".formatted(size);
  }

  private static String route(String name, String keys) {
    return object(
        "VirtualService",
        name,
        "spec: {hosts: [api], http: [{route: [{destination: {host: api}}], %s}]}".formatted(keys));
  }

  private static String policy(String files) {
    return settings(read(files).callsTo.getOrDefault("api", new Keys())).toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " | ",
      quoteCharacter = '`',
      textBlock =
          """
          shop | *.shop.svc.cluster.local | api | 2
          shop | *.local | *.shop.svc.cluster.local | 2
          shop | *.local | *.other.svc.cluster.local | 1
          shop | api | api.shop.svc.cluster.local | 1
          istio-system | api.shop.svc.cluster.local | *.local | 2
          istio-system | *.local | other | 1
          """)
  void theNearestMostSpecificAndOldestRuleApplies(
      String namespace, String first, String second, int chosen) {
    assertThat(
            policy(
                API
                    + rule("b, namespace: shop", second, pool(2))
                    + rule("a, namespace: " + namespace, first, pool(1))))
        .contains("maxConnections=" + chosen);
  }

  @Test
  void rulesOfOneHostAreMergedButNotTheirPolicies() {
    String files =
        API + rule("a", "api", "~") + rule("b", "api", pool(7)) + rule("c", "api", pool(8));

    assertThat(policy(files)).contains("maxConnections=7");
    assertThat(notesOf(read(files), Kind.DEFECT)).singleElement().asString().endsWith(": c.");
  }

  @Test
  void theOldestVirtualServiceApplies() {
    assertThat(
            policy(
                API
                    + route("b, creationTimestamp: 2024-01-01", "timeout: 2s")
                    + route("a, creationTimestamp: 2025-01-01", "timeout: 3s")))
        .contains("timeout=2s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " | ",
      quoteCharacter = '`',
      textBlock =
          """
          {outlierDetection: {consecutiveGatewayErrors: 10}} | consecutive5xx=5
          {outlierDetection: {consecutiveGatewayErrors: 10, consecutive5xxErrors: 0}} | consecutive5xx=10
          {outlierDetection: {consecutiveGatewayErrors: 2}} | consecutive5xx=2
          {connectionPool: {tcp: {connectTimeout: 30ms}}} | connectTimeout=30ms
          {portLevelSettings: [{port: {number: 80}, loadBalancer: {simple: RANDOM}}]} | lbPolicy=random
          """)
  void readsAPolicy(String written, String expected) {
    assertThat(policy(API + rule("api", "api", written))).contains(expected);
  }

  @Test
  void statusesOfGrpcAreRetriedOrNoted() {
    String files = API + route("api", "retries: {attempts: 5, retryOn: 'unavailable,cancelled'}");

    assertThat(policy(files.replace("port: 80", "name: grpc, port: 80")))
        .contains("max=5, retryOn=[5xx-answer]");
    assertThat(notesOf(read(files), Kind.GAP).toString()).contains("statuses of gRPC are left out");
  }

  @Test
  void sidecarsAreAssumedOnlyWithoutTheNamespace() {
    String files =
        API + deployment("stock", "stock", "") + service("stock") + route("api", "timeout: 2s");

    assertThat(read(files).callsTo).containsOnlyKeys("api", "stock");
    assertThat(notesOf(read(files), Kind.GAP).toString()).contains("kubectl get namespace");
    assertThat(read(files + object("Namespace", "shop", "")).callsTo).containsOnlyKeys("api");
  }

  @Test
  void aPolicyThatTheLoadsDoNotGetIsNoted() {
    String files =
        API
            + rule("api", "api", pool(1))
            + route("api", "").replace("hosts:", "gateways: [public], hosts:");

    assertThat(notesOf(read(files), Kind.GAP).toString()).contains("gateway's requests to: api");
  }

  @Test
  void aRouteToAnUndeclaredSubsetIsADefect() {
    String files =
        API
            + rule("api", "api", "~")
            + route("api", "").replace("host: api", "host: api, subset: new");

    assertThat(notesOf(read(files), Kind.DEFECT).toString()).contains("DestinationRule lacks");
  }
}

package dev.cascade.cli.audit.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that import reads hides no change beside it. */
@Tag("incident")
class UnreadChangesTest {
  private static final String CLUSTER =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          metadata: {labels: {app: web}}
          spec:
            volumes: [{name: settings, configMap: {name: settings}}]
            containers:
              - name: web
                image: acme/web
                command: [java, -Ddb.connect-timeout=11, -Xss12m]
                args: [-jar, app.jar]
                ports: [{containerPort: 80}]
                env:
                  - {name: DB_URL, value: 'jdbc:postgresql://db.acme.io/a?socketTimeout=13&prepareThreshold=14'}
                  - name: DB_POOL
                    value: '15'
                resources: {requests: {cpu: 160m, ephemeral-storage: 17Gi}}
                livenessProbe: {periodSeconds: 18, exec: {command: [check, '19']}}
                volumeMounts: [{name: settings, mountPath: /config}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data:
        application.yaml: |
          server:
            tomcat:
              threads:
                max: 21
          uploads:
            max: 22
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec:
        scaleTargetRef: {kind: Deployment, name: web}
        maxReplicas: 23
        metrics:
          - {type: Resource, resource: {name: cpu, target: {averageUtilization: 24}}}
          - {type: Resource, resource: {name: memory, target: {averageUtilization: 25}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: web
        annotations: {nginx.ingress.kubernetes.io/proxy-read-timeout: '26', nginx.ingress.kubernetes.io/limit-rps: '27'}
      spec:
        ingressClassName: nginx
        rules:
          - http:
              paths:
                - path: /v28
                  pathType: Prefix
                  backend: {service: {name: web, port: {number: 80}}}
      """;

  @TempDir Path folder = Path.of("");

  private Path side(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name + ".yaml"), text);
  }

  private String unread(String before, String after) throws IOException {
    return String.join(" ", Compared.of(side("old", before), side("new", after)).listed())
        .replace(": not emulated.", "");
  }

  @Test
  void namesTheSameChangeOfSeveralServicesOnce() throws IOException {
    String file = "services: {a: &a {image: acme/a, ports: [80], environment: {MODE: %s}}, b: *a}";

    assertThat(unread(file.formatted("x"), file.formatted("y")))
        .isEqualTo("environment.MODE of a and b");
  }

  @ParameterizedTest
  @CsvSource({"SIGNER, ''", "MAX_UPLOADS, env.MAX_UPLOADS of Deployment web"})
  void keyOfASecretCountsOnlyAsALimit(String name, String expected) throws IOException {
    String added =
        "$1- {name: %s, valueFrom: {secretKeyRef: {name: a, key: b}}}\n$0".formatted(name);

    assertThat(unread(CLUSTER, CLUSTER.replaceFirst("( *)- name: DB_POOL", added)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          metadata: {name: web} | metadata: {name: web, namespace: dev}         | another namespace of Deployment web
          volumes: [            | volumes: [{name: scratch, emptyDir: {}},      | volumes.name of Deployment web
          annotations: {        | annotations: {a.io/modsecurity-snippet: deny, | of Ingress web
          """)
  void listsWhatOnlyTheModelMayIgnore(String old, String now, String expected) throws IOException {
    assertThat(unread(CLUSTER, CLUSTER.replace(old, now))).contains(expected);
  }

  private static String compose(String keys) {
    return "services:\n  web: {image: acme/web, ports: [80], %s}\n".formatted(keys);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "11, 12, command of Deployment web",
    "13, 14, env.DB_URL of Deployment web",
    "15, 14, env.DB_URL of Deployment web",
    "18, 19, command of Deployment web",
    "16, 17, requests.ephemeral-storage of Deployment web",
    "21, 22, data.application.yaml uploads.max of ConfigMap settings",
    "23, 25, target.averageUtilization of HorizontalPodAutoscaler web",
    "24, 25, target.averageUtilization of HorizontalPodAutoscaler web",
    "26, 27, annotations.limit-rps of Ingress web",
    "28, 27, annotations.limit-rps of Ingress web"
  })
  void listsOnlyTheUnreadOneOfTwoNeighbours(String read, String other, String expected)
      throws IOException {
    String changed = CLUSTER.replace(read, "7");
    assertThat(unread(CLUSTER, changed)).isEmpty();
    assertThat(unread(CLUSTER, CLUSTER.replace(other, "9"))).isEqualTo(expected);
    assertThat(unread(CLUSTER, changed.replace(other, "9"))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      command: gunicorn a                    | command: gunicorn a -w 3                 | ''
      command: gunicorn a                    | command: uvicorn a                       | ''
          command: gunicorn a -w 2 -psecret      | command: gunicorn a -w 3 -phidden        | command of web
      command: puma, environment: {A: 1}     | command: puma, environment: {A: 2, WEB_CONCURRENCY: 3} | environment.A of web
      command: puma, environment: [A=1]      | command: puma, environment: [A=2, WEB_CONCURRENCY=3]   | environment.A of web
      """)
  void tellsTheValuesOfOneLineApart(String before, String after, String expected)
      throws IOException {
    assertThat(unread(compose(before), compose(after))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void namesAnUnreadFlagInAnyOrderAndSpelling(long seed) throws IOException {
    Random random = new Random(seed);
    List<String> words =
        new ArrayList<>(
            List.of(
                "app:app",
                List.of("-w", "-w ", "--workers ", "--workers=").get(random.nextInt(4)) + "%1$d",
                "--max-requests" + (random.nextBoolean() ? " " : "=") + "%2$d"));
    Collections.shuffle(words, random);
    String line = "gunicorn " + String.join(" ", words);
    String file =
        compose(
            "command: " + (random.nextBoolean() ? line : "['" + line.replace(" ", "', '") + "']"));
    String before = file.formatted(4, 500);
    assertThat(unread(before, file.formatted(5, 500))).isEmpty();
    assertThat(List.of(unread(before, file.formatted(4, 1)), unread(before, file.formatted(5, 1))))
        .containsOnly("command --max-requests of web");
  }

  @Test
  void defaultThatIsWrittenOutIsNoChange() throws IOException {
    assertThat(
            unread(
                CLUSTER,
                CLUSTER.replace(
                    "  volumes:", "  terminationGracePeriodSeconds: 30\n      volumes:")))
        .isEmpty();
  }
}

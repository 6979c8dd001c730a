package dev.cascade.models.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A deployment that names a manifest gets the ordinary keys that the manifest states. */
class ManifestShorthandTest {
  private final ManifestShorthand shorthand = new ManifestShorthand();
  private Problems problems = new Problems();
  private String web;
  @TempDir Path folder;

  @BeforeEach
  void readManifest() throws IOException {
    web = Files.readString(Path.of("src/test/resources/manifests/web.yaml")).replace("\r", "");
  }

  private Mapping withFiles(byte[] manifest, String keys) throws IOException {
    Files.write(folder.resolve("web.yaml"), manifest);
    problems = new Problems();
    String text =
        """
        topology:
          - name: cluster
            model: kubernetes
            config:
              deployments:
                - {name: web, manifest: web.yaml, %s
                   images: {"registry:5000/shop/web": {model: jvm, config: {main: Web}}}}
        mitigations:
          - {name: other, set: {topology.cluster.deployments.web.manifest: web.yaml}}
        """
            .formatted(keys.isEmpty() ? "" : keys + ",");
    ScenarioSource source = new ScenarioSource("shop.yaml", text, folder);
    return shorthand.withFiles((Mapping) YamlParser.parse(source, problems), source, problems);
  }

  private Mapping cluster(Mapping spec) {
    Tree resolved = new Substitution(Tree.emptyMapping(spec.location()), problems).in(spec);
    Mapping expanded = shorthand.expanded((Mapping) resolved, problems);
    return Trees.below((Mapping) Trees.items(expanded, "topology").get(0), "config");
  }

  private Node read(String manifest, String keys) throws IOException {
    Mapping spec = withFiles(manifest.getBytes(StandardCharsets.UTF_8), keys);
    return Node.of(Trees.items(cluster(spec), "deployments").get(0));
  }

  private static String line(Node node, String... path) {
    return YamlWriter.line(node.get(path).tree()).replace("\"", "");
  }

  @Test
  void anOrdinaryManifestIsReadWithoutAWarning() throws IOException {
    Node read = read(web, "");

    assertThat(problems.all()).isEmpty();
    assertThat(read.text("replicas")).isEqualTo("2");
    assertThat(read.text("minReadySeconds")).isEqualTo("3");
    assertThat(read.text("terminationGracePeriod")).isEqualTo("20s");
    assertThat(read.text("preStop")).isEqualTo("5000ms");
    assertThat(line(read, "rollingUpdate")).isEqualTo("{maxSurge: 1, maxUnavailable: 0}");
    assertThat(line(read, "readiness")).isEqualTo("{period: 2s, path: /ready, port: 8080}");
    assertThat(line(read, "resources")).isEqualTo("{requests: {cpu: 500m}}");
    assertThat(line(read, "ports")).isEqualTo("{80: 8080}");
    assertThat(line(read, "config", "arguments")).isEqualTo("[--name={host}]");
    assertThat(line(read, "config", "properties")).isEqualTo("{mode: fast}");
    assertThat(line(read, "config", "files")).isEqualTo("{/config/THREADS: 20}");
    assertThat(line(read, "config", "environment"))
        .isEqualTo(
            "{THREADS: 20, POD: {host}, PASSWORD: hunter2, URL: db:hunter2/$(NONE)/$(POD)/${POD}}");
    assertThat(read.text("config", "relativeTo")).isEqualTo(folder.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0400 |                                         |               | 400 |
          0400 | runAsNonRoot: true                      |               | 400 | others
          0400 | runAsUser: 7                            | runAsUser: 0  | 400 |
          0040 | runAsUser: 0                            |               | 40  | root
          0040 | runAsUser: 0 | capabilities: {drop: [ALL]}              | 40  |
          0400 | fsGroup: 7                              |               | 440 | group
          0400 | runAsUser: 7                            | fsGroup: 7    | 400 | others
          0700 | fsGroup: 7                              |               | 740 |
          0700 | fsGroup: 7                              | runAsUser: 7  | 740 | group
          0440 | runAsUser: 7, runAsGroup: 0             |               | 440 | group
          0440 | runAsUser: 7, runAsGroup: 0             | runAsGroup: 7 | 440 | others
          0440 | runAsUser: 7, supplementalGroups: [5, 0] | runAsGroup: 7 | 440 | group
          """)
  void theSecurityContextDecidesWhichPartOfAModeApplies(
      String mode,
      @Nullable String pod,
      @Nullable String own,
      String result,
      @Nullable String rights)
      throws IOException {
    Node mount =
        read(secured(mode, Objects.toString(pod, ""), Objects.toString(own, "")), "")
            .items("mounts")
            .getFirst();

    assertThat(problems.errors()).isEmpty();
    assertThat(mount.text("modes", "/config/THREADS")).isEqualTo(result);
    assertThat(mount.text("rights")).isEqualTo(Objects.toString(rights, ""));
  }

  private String secured(String mode, String pod, String own) {
    return web.replace(
            "configMap: {name: web}", "configMap: {name: web, defaultMode: %s}".formatted(mode))
        .replace(
            "      containers:", "      securityContext: {%s}\n      containers:".formatted(pod))
        .replace(
            "          envFrom:",
            "          securityContext: {%s}\n          envFrom:".formatted(own));
  }

  @Test
  void aModeThatNeedsTheImagesGroupIsRefused() throws IOException {
    String manifest = secured("0440", "runAsUser: 7", "");

    read(manifest, "");
    assertThat(problems.errors().toString()).contains("fsGroup", "without: [web.groups]");

    assertThat(line(read(manifest, "without: [web.groups]"), "mounts")).contains("rights: group");
    assertThat(problems.all()).isEmpty();
  }

  @Test
  void repeatedHeadersKeepAllTheirValues() throws IOException {
    String headers = "/ready, httpHeaders: [{name: Tag, value: a}, {name: tag, value: b}],";

    assertThat(read(web.replace("/ready,", headers), "").text("readiness", "headers", "Tag"))
        .isEqualTo("a\nb");
  }

  @Test
  void postgresTakesTheArgumentsVariablesAndDataVolumeOfItsImage() throws IOException {
    String manifest =
        """
        kind: Deployment
        metadata: {name: web}
        spec:
          template:
            spec:
              volumes: [{name: data, emptyDir: {}}]
              containers:
                - name: db
                  image: registry:5000/shop/web
                  args: [postgres, -c, fsync=off, --max-connections=9]
                  env: [{name: POSTGRES_USER, value: shop}, {name: TZ, value: UTC}]
                  volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]
        """;

    Node read = read(manifest, "model: postgres");

    assertThat(line(read, "config", "settings")).isEqualTo("{fsync: off, max_connections: 9}");
    assertThat(read.text("config", "owner")).isEqualTo("shop");
    assertThat(read.text("config", "database")).isEqualTo("shop");
    assertThat(line(read, "mounts")).contains("emptyDir: data, path: /data");
    assertThat(problems.notices().toString()).contains("here: the variable TZ (line 11).");

    String onData = manifest.replace("/postgresql}]", "/postgresql/data}]");
    String below =
        manifest.replace(
            "/postgresql}]", "/postgresql}, {name: kept, mountPath: /var/lib/postgresql/data}]");
    assertThat(read(below, "model: postgres").items("mounts")).isEmpty();
    read(
        onData.replace("      volumes:", "      securityContext: {runAsUser: 999}\n      volumes:"),
        "model: postgres");
    assertThat(problems.errors().toString()).contains("initdb fails");

    read(manifest.replace("-c,", "-N,"), "model: postgres");
    assertThat(problems.errors().toString()).contains("without: [db.command]");
  }

  @Test
  void postgresRunsTheInitialScriptsOfItsImageOrRefusesThem() throws IOException {
    String manifest =
        """
        kind: ConfigMap
        metadata: {name: init}
        data: {b.sql: select 2, a.sql: select $$(1)$$, notes.txt: none}
        ---
        kind: Deployment
        metadata: {name: web}
        spec:
          template:
            spec:
              volumes: [{name: init, configMap: {name: init}}]
              containers:
                - name: db
                  image: registry:5000/shop/web
                  volumeMounts: [{name: init, mountPath: /docker-entrypoint-initdb.d/}]
        """;

    assertThat(read(manifest, "model: postgres").items("config", "schema"))
        .map(script -> script.text("file") + ": " + script.text("sql"))
        .containsExactly("a.sql: select $$(1)$$", "b.sql: select 2");
    assertThat(read(manifest, "model: postgres").text("config", "database")).isEqualTo("postgres");
    assertThat(problems.all()).isEmpty();

    for (String other :
        List.of(
            manifest.replace("b.sql", "b.sh"),
            manifest.replace("data: {b.sql", "binaryData: {c.sql.gz: YQ==}\ndata: {b.sql"),
            manifest.replace("configMap: {name: init}", "hostPath: {path: /init}"))) {
      read(other, "model: postgres, config: {schema: []}");
      assertThat(problems.errors()).isEmpty();

      read(other, "model: postgres");
      assertThat(problems.errors().toString()).contains("give the model a schema");
    }
  }

  @Test
  void bracesAfterADollarAreNoPlaceholder() throws IOException {
    Node read = read(web.replace("${POD}", "${host}"), "");

    assertThat(problems.all()).isEmpty();
    assertThat(read.text("config", "environment", "URL")).endsWith("/${host}");

    read(web.replace("${POD}", "{host}"), "");
    assertThat(problems.errors().toString()).contains("This text contains {host}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web    | web | {port: 80, targetPort: http}               |                   |
          web    | web | {port: 9000}, {port: 80, targetPort: 8080} |                   |
          web    | web | {port: 9000}, {port: 80}                   | targetPort: 80    | targetPort: 8080
          web    | web | {port: 8080}, {port: 80}                   | targetPort: 80    | targetPort: 8080
          public | web | {port: 80, targetPort: 81}                 | targetPort: 81    | ports: {80: 8080}
          web    | db  | {port: 80, targetPort: http}               | selected: false   | selected: true
          public | db  | {port: 80, targetPort: http}               | selected: false   | selected: true
          db     | db  | {port: 5432}                               |                   |
          """)
  void aServiceThatMissesTheProgramHasItsEffectAndAWarning(
      String name, String app, String ports, @Nullable String effect, @Nullable String cure)
      throws IOException {
    String manifest =
        web.replaceFirst(
            "(?s)kind: Service.*?---",
            "kind: Service\nmetadata: {name: %s}\nspec: {selector: {app: %s}, ports: [%s]}\n---"
                .formatted(name, app, ports));
    String program = "config: {httpPort: 8080}";

    String keys = line(read(manifest, program));
    if (effect == null) {
      assertThat(keys).doesNotContain("targetPort", "selected");
    } else {
      assertThat(keys).containsPattern(effect + "\\b");
      assertThat(problems.notices()).hasSize(1);
      assertThat(line(read(manifest, program + ", " + cure))).doesNotContainPattern(effect + "\\b");
    }
    assertThat(problems.all()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0755, 755", "0o440, 440", "420, 644", "0, 0", "755,"})
  void aModeIsOctalOnlyWithALeadingZero(String written, @Nullable String octal) throws IOException {
    Node read =
        read(
            web.replace(
                "configMap: {name: web}",
                "configMap: {name: web, defaultMode: %s}".formatted(written)),
            "");

    if (octal == null) {
      assertThat(problems.errors().toString()).contains("leading 0");
    } else {
      String rights = octal.equals("0") ? "rights: root, " : "";
      assertThat(line(read, "mounts"))
          .isEqualTo(
              "[{modes: {/config/THREADS: %s}, %spath: /config, readOnly: true}]"
                  .formatted(octal, rights));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          clusterIP: None, ports: [{port: 8080}]  | {port: 9090}                   |                  |      | 0
          ports: [{port: 9090}]                   | {port: 80, targetPort: http}   |                  |      | 0
          clusterIP: None, ports: [{port: 8080}]  | {port: 9091}                   |                  | 9091 | 1
          ports: [{port: 8080, targetPort: 9090}] | {port: 8081, targetPort: http} |                  | 9090 | 1
          ports: [{port: 80, targetPort: 9090}]   | {port: 8080}                   |                  | 9090 | 1
          ports: [{port: 80, targetPort: proxy}]  | {port: 9090}                   |                  | 8000 | 0
          ports: [{port: 80, targetPort: proxy}]  | {port: 9090}                   | without: [proxy] | 8000 | 1
          """)
  void aServiceForMetricsOrToASidecarIsNoMistake(
      String named, String other, @Nullable String keys, @Nullable String target, int warnings)
      throws IOException {
    String manifest =
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          template:
            metadata: {labels: {app: web}}
            spec:
              containers:
                - name: web
                  image: registry:5000/shop/web
                  ports: [{name: http, containerPort: 8080}, {containerPort: 9090}]
                - name: proxy
                  image: registry:5000/shop/web
                  ports: [{name: proxy, containerPort: 8000}]
        ---
        {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, %s}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: other}, spec: {selector: {app: web}, ports: [%s]}}
        """
            .formatted(named, other);

    Node read = read(manifest, "config: {httpPort: 8080}" + (keys == null ? "" : ", " + keys));

    assertThat(read.text("targetPort")).isEqualTo(target == null ? "" : target);
    assertThat(problems.errors()).isEmpty();
    assertThat(problems.notices()).hasSize(warnings);
  }

  @Test
  void ordinaryKeysOverrideTheFile() throws IOException {
    Node read =
        read(
            web,
            "replicas: 5, readiness: {timeout: 3s}, preStop: null, secrets: {db: {password: x}}");

    assertThat(read.text("replicas")).isEqualTo("5");
    assertThat(line(read, "readiness")).contains("path: /ready", "timeout: 3s");
    assertThat(read.entries()).doesNotContainKey("preStop");
    assertThat(read.text("config", "environment", "PASSWORD")).isEqualTo("x");
  }

  @Test
  void theScenariosTextKeepsTheManifestsOfAllVariantsButNoUnusedSecret() throws IOException {
    String unused = "---\n{kind: Secret, metadata: {name: other}, stringData: {key: swordfish}}\n";
    Mapping spec = withFiles((web + unused).getBytes(StandardCharsets.UTF_8), "");
    String text = YamlWriter.write(spec);

    assertThat(text).doesNotContain("web.yaml", "swordfish");
    assertThat(YamlWriter.line(cluster(ScenarioDocument.parse("kept", text).root())))
        .isEqualTo(YamlWriter.line(cluster(spec)));
  }

  @Test
  void settingsWithoutAnEffectAreNamedInOneWarning() throws IOException {
    Node read =
        read(
            web.replace("      containers:", "      nodeSelector: {disk: ssd}\n      containers:")
                .replace(
                    "  env:\n",
                    "  env:\n            - {name: JAVA_TOOL_OPTIONS, value: -Xmx1g -Da=b}\n"),
            "");

    assertThat(read.text("config", "environment", "JAVA_TOOL_OPTIONS")).isEqualTo("-Da=b");
    assertThat(problems.all()).hasSize(1);
    assertThat(problems.notices().toString())
        .contains("nodeSelector (line 18)", "JAVA_TOOL_OPTIONS (line 31)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sleep 5 | nginx -s quit | 42 | preStop: 5s
          preStop: | postStart: | 42 | without: [web.postStart]
          httpGet: {path: /ready, | grpc: { | 38 | readiness: {type: tcp, port: 8080}
          /ready, | /ready, scheme: HTTPS, | 38 | readiness: null
          name: db, key | name: vault, key | 33 | secrets: {vault: {password: VALUE}}
          [java, | [sh, -c, | 21 | without: [web.command]
          type: RollingUpdate | type: Recreate | 11 | rollingUpdate: {maxSurge: 0, maxUnavailable: 100%}
          """)
  void aPartThatCannotRunIsRefusedUntilItsAdviceIsFollowed(
      String old, String changed, int line, String advice) throws IOException {
    String manifest = web.replace(old, changed);

    read(manifest, "");
    assertThat(problems.errors()).hasSize(1);
    assertThat(problems.errors().toString()).contains("web.yaml:" + line + ":", advice);

    read(manifest, advice);
    assertThat(problems.errors()).isEmpty();
  }

  @Test
  void furtherContainersAndServicesJoinTheDeployment() throws IOException {
    String manifest =
        web.replace(
                "      volumes:",
                """
                      initContainers:
                        - {name: migrate, image: flyway}
                        - {name: proxy, image: "registry:5000/shop/web@sha256:1", restartPolicy: Always}
                      volumes:\
                """)
            + """
            ---
            {kind: Service, metadata: {name: peers}, spec: {clusterIP: None, selector: {app: web}}}
            ---
            {kind: PodDisruptionBudget, metadata: {name: web},
             spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
            """;

    Node cluster =
        Node.of(
            cluster(withFiles(manifest.getBytes(StandardCharsets.UTF_8), "without: [migrate]")));

    assertThat(problems.all()).isEmpty();
    Node read = cluster.items("deployments").get(0);
    assertThat(line(read, "sidecars")).contains("name: proxy, endsLast: true");
    assertThat(line(read, "disruptionBudget")).isEqualTo("{minAvailable: 1}");
    assertThat(line(cluster, "services"))
        .isEqualTo("[{name: peers, deployments: [web], headless: true}]");
  }

  @Test
  void filesAsPeopleSaveThemGiveTheSameKeys() throws IOException {
    String expected = YamlWriter.line(cluster(withFiles(web.getBytes(StandardCharsets.UTF_8), "")));

    for (byte[] saved :
        List.of(
            ("\uFEFF" + web.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + web).getBytes(StandardCharsets.UTF_16LE),
            ("# shop\n---\n" + web.replace("\n", "  \n") + "---\n")
                .getBytes(StandardCharsets.UTF_8),
            web.replace("\n  ", "\n\u00A0\u00A0").getBytes(StandardCharsets.UTF_8))) {
      assertThat(YamlWriter.line(cluster(withFiles(saved, "")))).isEqualTo(expected);
    }
  }

  @Test
  void damagedManifestsCrashNothingAndShowNoSecret() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    List<String> values = List.of("", " []", " {}", " [[1]]", " -1", " x y", " {a: {b: c}}");
    for (int round = 0; round < 200; round++) {
      List<String> lines = new ArrayList<>(web.lines().toList());
      int index = random.nextInt(lines.size());
      String value = values.get(random.nextInt(values.size()));
      switch (random.nextInt(3)) {
        case 0 -> lines.remove(index);
        case 1 -> lines.set(index, lines.get(index).replaceFirst(":.*", ":" + value));
        default -> lines.set(index, lines.get(index).replaceFirst("  ", ""));
      }

      read(String.join("\n", lines), "");

      assertThat(problems.all().toString()).doesNotContain("hunter2", "aHVudGVyMg");
    }
  }
}

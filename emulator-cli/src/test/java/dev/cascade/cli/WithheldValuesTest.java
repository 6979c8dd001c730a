package dev.cascade.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.live.LiveServer;
import dev.cascade.cli.live.Session;
import dev.cascade.cli.process.Models;
import dev.cascade.engine.check.ProgramModel;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.manifest.Deployment;
import dev.cascade.run.Emulation;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Withholding;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.sweep.Levels;
import dev.cascade.study.sweep.SweepPlan;
import dev.cascade.study.sweep.Sweeper;
import dev.cascade.study.sweep.SweptValue;
import dev.cascade.text.Masking;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Saved scenarios refer to the values that programs get. Each of those has a mark. */
@EnabledOnOs(OS.LINUX)
class WithheldValuesTest {
  private static final String MARK = "mArK";
  private static final String STORE = "cascade.values";
  private static final String MANIFEST =
      """
      kind: Secret
      metadata: {name: keys}
      data: {hook: %s, spare: %s}
      ---
      kind: Secret
      metadata: {name: of-mailer}
      stringData: {pin: mArK1, a: violated, b: requests, c: completed, d: latencies, e: password}
      ---
      kind: ConfigMap
      metadata: {name: options}
      data: {mode: mArK-mode}
      ---
      kind: Deployment
      metadata: {name: till}
      spec:
        template:
          metadata: {annotations: {note: mArK-note}}
          spec:
            containers:
              - name: till
                image: till
                env:
                  - {name: HOOK, valueFrom: {secretKeyRef: {name: keys, key: hook}}}
                  - {name: URL, value: "mArK-$(HOOK)"}
      ---
      kind: Deployment
      metadata: {name: mailer}
      spec:
        template:
          spec:
            containers:
              - {name: mailer, image: mailer, args: [mArK-arg], envFrom: [{secretRef: {name: of-mailer}}]}
      """
          .formatted(base64("mArK-hook-1"), base64("mArK-spare-2"));
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: tills}
      spec:
        duration: 8s
        configuration: {login: "ann:$(word)", word: mArK-word, given: mArK-given-9}
        topology:
          - name: cluster
            model: kubernetes
            config:
              warmStart: true
              deployments:
                - name: till
                  manifest: till.yaml
                  startTime: 1s
                  secrets: {keys: {spare: $(given)}}
                  images: {till: {model: linux, config: {script: "exec sleep 99 # mArK"}}}
          - name: job
            model: linux
            config:
              command: [sh, -c, "exec sleep 99", mArK-zero]
              environment: {LOGIN: $(login), password: mArK-plain}
              files: {/etc/key: "mArK-a\\nmArK-b\\n", /etc/password: mArK-c}
          - {name: api, model: service, config: {threads: 1, queue: {capacity: 5}, endpoints: [{path: /hooks/mArK-hook-1, hold: 1ms}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: api, path: /hooks/mArK-hook-1, rate: 5/s, timeout: 1s}
        method:
          - {name: cut, at: 3s, action: pause, target: api, duration: 3s}
          - {name: release, at: 4s, action: rollout, target: cluster/till, set: {config.environment.A: mArK-step}}
        properties:
          - name: low-latencies
            always: quantile(0.95, 'http_client_request_duration_seconds', '2s') < 0.5
        mitigations:
          - {name: by-set, set: {topology.job.environment.LOGIN: mArK-set, configuration.word: mArK-other}}
          - {name: by-patch, patch: [{op: set, path: topology.job.environment.LOGIN, value: mArK-patch}]}
      """;
  private static final String OTHER_PROGRAMS =
      """
      metadata: {name: others}
      spec:
        topology:
          - name: app
            model: jvm
            config: {arguments: [mArK], setUp: [Init, mArK], properties: {a.b: mArK}, files: {/a: mArK}}
          - name: nodes
            model: pekko
            config: {application: {arguments: [mArK], overrides: [a = mArK]}, jvm: {environment: {A: mArK}}}
          - {name: db, model: postgres, config: {settings: {a: mArK}, schema: [{sql: mArK}]}}
        method:
          - {name: change, action: configure, target: db, set: {settings: {a: mArK}}}
          - {name: rotate, set: {deployments.till.manifest.1.stringData.pin: mArK}}
      """;

  @TempDir Path folder;
  private Path project;
  private Path scenario;

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1));
  }

  @BeforeEach
  void writeProject() throws IOException {
    System.setProperty(STORE, folder.resolve("values").toString());
    project = Files.createDirectory(folder.resolve("project"));
    Files.writeString(project.resolve("till.yaml"), MANIFEST);
    scenario = Files.writeString(project.resolve("tills.yaml"), SCENARIO);
  }

  @AfterEach
  void forgetStore() {
    System.clearProperty(STORE);
  }

  private static Scenario read(Path file, String... settings) {
    return new ScenarioReader(Models.catalog())
        .readToRun(ScenarioSource.file(file), Overrides.set(settings))
        .scenario();
  }

  private Path save(String... settings) throws IOException {
    Path file = Files.createDirectory(project.resolve("run")).resolve("scenario.yaml");
    return Files.writeString(file, Withholding.saved(read(scenario, settings).merged(), file));
  }

  private void moveToOtherMachine() throws IOException {
    System.setProperty(STORE, folder.resolve("none").toString());
    project = Files.move(project, folder.resolve("checkout"));
  }

  private static void assertUnmarked(String place, String text) {
    assertThat(text).as(place).doesNotContain(MARK, base64("mArK-h"), base64("mArK-s"));
  }

  @Test
  void savedScenarioReadsBackAlthoughItsSourcesHaveChanged() throws IOException {
    Path saved = save("topology.job.environment.TOKEN=mArK-typed");
    String hash = read(scenario, "topology.job.environment.TOKEN=mArK-typed").hash();
    Files.delete(project.resolve("till.yaml"));

    assertUnmarked("scenario.yaml", Files.readString(saved));
    assertThat(read(saved).hash()).isEqualTo(hash);
    try (Stream<Path> kept = Files.walk(folder.resolve("values"))) {
      assertThat(kept.toList())
          .map(file -> PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .containsExactly("rwx------", "rw-------");
    }
  }

  @Test
  void checkoutOnAnotherMachineHasTheValues() throws IOException {
    save();
    moveToOtherMachine();
    Files.writeString(project.resolve("till.yaml"), "# A later comment.\n" + MANIFEST);

    assertThat(read(project.resolve("run/scenario.yaml")).hash())
        .isEqualTo(read(project.resolve("tills.yaml")).hash());
  }

  @Test
  void changedSourceIsNamed() throws IOException {
    save();
    moveToOtherMachine();
    Files.writeString(project.resolve("till.yaml"), MANIFEST.replace("mArK1", "mArK2"));

    assertThatThrownBy(() -> read(project.resolve("run/scenario.yaml")))
        .hasMessageContainingAll("till.yaml", "checkout", "copy", "none")
        .hasMessageNotContaining(MARK);
  }

  @Test
  void valueOfAnOptionIsNamedAndCanBeWrittenIn() throws IOException {
    save("topology.job.environment.TOKEN=mArK-typed");
    moveToOtherMachine();
    Path saved = project.resolve("run/scenario.yaml");

    assertThatThrownBy(() -> read(saved)).hasMessageContaining("Some (TOKEN) are from");
    Files.writeString(saved, Files.readString(saved).replace("$(withheld:TOKEN)", "mArK-typed"));
    assertThat(read(saved).hash())
        .isEqualTo(
            read(project.resolve("tills.yaml"), "topology.job.environment.TOKEN=mArK-typed")
                .hash());
  }

  @ParameterizedTest
  @CsvSource({
    "configuration.given=7, true, true",
    "topology.cluster.deployments.till.secrets.keys.spare=7, true, true",
    "topology.cluster.deployments.till.manifest.1.stringData.pin=7, true, true",
    "topology.cluster.deployments.till.manifest.0.data.hook=Nw==, true, true",
    "topology.cluster.deployments.till.manifest.2.data.mode=7, true, false",
    "topology.gone.secrets.a=7, true, true",
    "configuration.word=7, true, false",
    "topology.job.environment.A=7, true, false",
    "topology.api.threads=7, false, false"
  })
  void settingIsJudgedByWhereItsValueGoes(String setting, boolean forProgram, boolean secret) {
    var file = new ScenarioReader(Models.catalog()).read(scenario);

    assertThat(file.isForProgram(setting)).isEqualTo(forProgram);
    assertThat(file.isSecret(setting)).isEqualTo(secret);
  }

  @Test
  void warningDoesNotQuoteAShortValueOfASecret() {
    var file = new ScenarioReader(Models.catalog()).read(scenario);
    List<String> settings = List.of("configuration.given=mArK", "configuration.given=mArK2");

    assertThat(file.overridden(settings, null, List.of()))
        .singleElement()
        .asString()
        .contains("--set configuration.given=***", "overrides")
        .doesNotContain(MARK);
  }

  @Test
  void commandWithAMaskIsRefused() {
    for (String setting : List.of("configuration.word=***", "topology.job.files./a/***=b")) {
      assertThatThrownBy(() -> read(scenario, setting)).hasMessageContaining("withheld value");
    }
  }

  @Test
  void commandForStrangersScenariosReadsNoValues() throws IOException {
    Cli.Said said = new Cli(folder).keeping("audit", save().toString());

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("reads no withheld values");
  }

  @Test
  void secretsOfADeploymentInJavaAreMaskedAndWithheld() throws IOException {
    Path manifest = project.resolve("till.yaml");
    Files.writeString(manifest, MANIFEST.replace(base64("mArK-hook-1"), base64("mArK-java-3")));
    Deployment till =
        Deployment.fromManifest(manifest.toString())
            .named("till")
            .with("startTime: 1s")
            .secret("keys", "spare", "mArK-java-4")
            .image("till", JvmProgram.of("till", 1).main(WithheldValuesTest.class));

    Scenario built = Scenario.named("tills").entry(till.entry()).build(Models.catalog());

    assertThat(Masking.masked("GET /mArK-java-3/mArK-java-4")).isEqualTo("GET /***/***");
    assertThat(built.merged()).contains("mArK-java-3");
    assertUnmarked("the text", Withholding.saved(built.merged()));
    assertUnmarked("a message in a diagram", built.topology().getFirst().config().toString());
  }

  @Test
  void checkoutSuppliesTheManifestThatATestHasRead() throws IOException {
    Path manifest = Path.of("target/till.yaml");
    Files.writeString(manifest, MANIFEST.replace("mArK-$(HOOK)", "mArK-url"));
    Deployment till =
        Deployment.fromManifest(manifest.toString())
            .named("till")
            .with("startTime: 1s")
            .image("till", JvmProgram.of("till", 1).main(WithheldValuesTest.class));
    String saved =
        Withholding.saved(
            Scenario.named("tills").entry(till.entry()).build(Models.catalog()).merged());

    System.setProperty(STORE, project.resolve("of-another-machine").toString());

    assertUnmarked("the text", saved);
    assertThat(Withholding.restored(new ScenarioSource("saved", saved)))
        .contains("mArK-hook-1", "mArK-url");
  }

  @Test
  void secretThatIsAWordOfANameGarblesNothing() {
    read(scenario);
    String names = "low-latencies http_client_requests_total";

    assertThat(RunJson.text(List.of(names, "violated", "completed"))).doesNotContain(Masking.MASK);
  }

  @Test
  void gateNamesAChangedValueOfAProgramWithoutShowingIt() {
    var file = new ScenarioReader(Models.catalog()).read(scenario);
    Emulation old = Emulation.of(file, List.of(), 1);
    Emulation changed =
        old.with(
            ScenarioPatch.EMPTY
                .set("topology.job.environment.TOKEN", "mArK-new")
                .set("topology.api.threads", 2)
                .set("configuration.given", "mArK-given-8"));

    assertThat(Audit.of(changed).against(old).differences())
        .containsExactlyInAnyOrder("environment of job: *** → ***", "threads of api: 1 → 2");
  }

  @Test
  void eachKindOfProgramHasItsValuesWithheld() {
    assertUnmarked("the text", Withholding.saved(OTHER_PROGRAMS));
  }

  @Test
  void eachTextOfAProgramIsWithheldOrKnownToBeNoValue() {
    List<String> kept = new ArrayList<>();
    for (var model : Models.catalog().models().values()) {
      for (var key : RecordShape.of(model.configType()).keys()) {
        String text =
            "spec: {topology: [{model: %s, config: {%s: mArK}}]}"
                .formatted(model.name(), key.name());
        if (model instanceof ProgramModel
            && key.type().toCanonical().contains("java.lang.String")
            && Withholding.saved(text).contains(MARK)) {
          kept.add(key.name());
        }
      }
    }

    assertThat(kept)
        .as("names and paths; any other setting belongs into GivenValues.ALL")
        .isNotEmpty()
        .allMatch(
            key ->
                key.matches(
                    "image|aliases|main|jars|withoutJars|upgradeTo|relativeTo|opens|decoders|dependsOn|app|software|installedIn|database|owner|roles|extensions|joins|store|allow"));
  }

  @Test
  void scenarioWithoutProgramsIsSavedAsItIs() {
    assertThat(Withholding.saved(Cli.QUEUE)).isEqualTo(Cli.QUEUE);
  }

  @Test
  void printedScenarioLacksOnlyItsSecrets() {
    assertThat(Withholding.printed(read(scenario).merged()))
        .contains("mArK-word", "mArK-zero")
        .doesNotContain("mArK-hook", "mArK-given", "mArK1", base64("mArK-h"), Masking.MASK);
  }

  @Test
  @Tag("incident")
  @EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
  void noFileAndNoMessageOfACommandHasAValue() throws IOException {
    forgetStore(); // the JVM of a replay has only the variable
    Cli cli = new Cli(project);
    String setting = "topology.job.environment.TOKEN=mArK-typed";
    String typed = "--set=" + setting;
    String latest = cli.runs().resolve("tills/latest").toString();
    Path small = cli.runs().resolve("small.yaml");
    String secret = "--set=topology.job.environment.URL=/a/mArK-hook-1";
    String pin = "--set=configuration.given=4711";

    Cli.Said run = cli.keeping("run", scenario.toString(), typed, secret, pin, "--no-causes", "-v");
    RunInfo about = RunFolder.at(Path.of(latest)).about();
    Cli.Said saved =
        cli.keeping(
            (about.command().replace("./cascade ", "") + " --no-causes --no-report -o json")
                .split(" "));
    Cli.Said why = cli.call("why", latest, "low-latencies", "-o", "yaml");
    Cli.Said replay = cli.call("replay", latest);
    Cli.Said rescue = cli.call("rescue", latest, "--seeds=1", "--from=7s");
    Cli.Said shrink = cli.call("shrink", latest, "--shrink-runs=3", small.toString());
    Cli.Said again = cli.keeping("run", small.toString(), "--no-causes", "--no-why", "-o", "json");
    Cli.Said compare = cli.keeping("compare", scenario.toString(), typed, "--seed=1");

    Cli.Said explore =
        cli.keeping("explore", scenario.toString(), "--runs=1", "--keep=" + cli.runs());

    assertThat(List.of(run, why, replay, rescue, shrink, again, compare, explore))
        .allSatisfy(
            said -> assertUnmarked("the output", (said.out() + said.err()).replace(setting, "")))
        .map(Cli.Said::code)
        .as("%s", List.of(why.err(), replay.err(), shrink.err(), again.err()))
        .containsExactly(1, 0, 0, 0, 0, 1, 1, 1);
    assertThat(run.out()).contains("--set " + setting, "environment.URL=***'", "given=***'");
    assertThat(saved.out()).contains(about.traceHash());
    assertThat(Path.of(latest, "metrics.csv")).content().contains("/hooks/***#1");
    assertUnmarked(cli.runs());
  }

  @Test
  @Tag("incident")
  @EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
  void sweepNumbersTheValuesThatMayBeSecret() throws IOException {
    Cli cli = new Cli(project);

    Cli.Said said =
        cli.keeping(
            "sweep",
            scenario.toString(),
            "--seeds=1",
            "--set=topology.job.environment.TOKEN=mArK-typed",
            "--set=topology.job.environment.POOL=5,10",
            "--set=configuration.given=mArK,mArK2");

    assertUnmarked("the output", said.out() + said.err());
    assertThat(said.out()).contains("***#1", "***#2");
    assertUnmarked(cli.runs());
    try (Stream<Path> files = Files.walk(cli.runs())) {
      assertThat(files.filter(file -> file.endsWith("sweep.json")).findAny().orElseThrow())
          .content()
          .contains("TOKEN=***", "POOL=5,10", "given=***");
    }
  }

  @Test
  void sweepRefusesToShowTheValuesOfASecret() {
    Emulation base =
        Emulation.of(new ScenarioReader(Models.catalog()).read(scenario), List.of(), 1);
    Levels range = Levels.of("configuration.given=4711..4713:1").orElseThrow();

    assertThatThrownBy(() -> new Sweeper(base, planOf(range.withheldIn(base.file())), ""))
        .hasMessageContaining("is for a Secret")
        .hasMessageNotContaining("4711");
  }

  private static SweepPlan planOf(Levels levels) {
    return new SweepPlan(List.of(levels), List.of(1L), List.of(), List.of(), null, false, null);
  }

  @ParameterizedTest
  @CsvSource({
    "given, 17, 42",
    "given, 1s, 2s",
    "given, on, off",
    "word, abc, on",
    "word, 5, 123456789"
  })
  void numberedLevelsStillSetTheirValues(String key, String one, String other) {
    var file = new ScenarioReader(Models.catalog()).read(scenario);
    String start = "configuration." + key + "=";
    Levels levels = Levels.of(start + one + "," + other).orElseThrow().withheldIn(file);

    assertThat(levels.all()).map(SweptValue::text).containsExactly("***#1", "***#2");
    assertThat(levels.all())
        .flatMap(level -> planOf(levels).settings(List.of(level)))
        .containsExactly(start + one, start + other);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "configuration.word=5,10,20",
        "configuration.word=1000ms,30000ms",
        "configuration.word=on,off",
        "configuration.word=1048576..16777216:x4",
        "topology.api.pick=round-robin,least-requests"
      })
  void sweepShowsAmountsSwitchesAndTheSettingsOfModels(String setting) {
    Levels levels = Levels.of(setting).orElseThrow();

    assertThat(levels.withheldIn(new ScenarioReader(Models.catalog()).read(scenario)))
        .isSameAs(levels);
  }

  @Test
  @Tag("incident")
  @EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
  void livePageGetsNoSecret() throws IOException, InterruptedException {
    ScenarioReader reader = new ScenarioReader(Models.catalog());
    String text =
        reader
            .read(
                ScenarioSource.file(scenario),
                Overrides.set("mitigations.by-set.description=for mArK-hook-1"))
            .text();
    try (Session session = new Session(reader, text, List.of(), 1, null);
        LiveServer server = new LiveServer(session, Models.catalog(), _ -> "", 0);
        HttpClient client = HttpClient.newHttpClient()) {
      session.start();
      String[] address = server.address().split("#", 2);
      Function<String, HttpRequest.Builder> to =
          path ->
              HttpRequest.newBuilder(URI.create(address[0] + path))
                  .header("Authorization", "Bearer " + address[1]);
      StringBuilder all = new StringBuilder();

      for (String command : List.of("\"mArK-hook-1\"", "\"play\", \"speed\": 0")) {
        var body = BodyPublishers.ofString("{\"do\": " + command + "}");
        all.append(
            client.send(to.apply("commands").POST(body).build(), BodyHandlers.ofString()).body());
      }
      try (var lines = client.send(to.apply("events").build(), BodyHandlers.ofLines()).body()) {
        assertThat(lines.peek(all::append).anyMatch(line -> line.contains("\"hash\":"))).isTrue();
      }
      for (String path : List.of("scenario", "map?at=5")) {
        all.append(client.send(to.apply(path).build(), BodyHandlers.ofString()).body());
      }

      assertThat(all).contains("no command (***)", "for ***", "$(withheld:LOGIN)", "<svg");
      assertUnmarked("the answers", all.toString());
    }
  }

  @Test
  @Tag("incident")
  @EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
  void auditsJsonIsABaseline() throws IOException {
    Function<Path, Cli.Said> against =
        baseline ->
            new Cli(project)
                .keeping(
                    "audit",
                    scenario.toString(),
                    "--allow-binaries=/usr",
                    "--output=json",
                    "--baseline=" + baseline);
    String report = against.apply(scenario).out();
    System.setProperty(STORE, folder.resolve("of-another-machine").toString());

    Cli.Said said = against.apply(Files.writeString(project.resolve("audit.json"), report));

    assertUnmarked("audit.json", report);
    assertThat(said.code()).as(said.out()).isZero();
    assertThat(said.out()).contains("\"changes\" : [ ]");
  }

  @Test
  void baselineGetsNoValuesOnceItIsEdited() throws IOException {
    String saved = Files.readString(save());
    String edited = saved.replace("name: tills", "name: $(withheld:note)");

    assertThat(Withholding.restoredIfUnchanged(new ScenarioSource("a", saved))).contains(MARK);
    assertThatThrownBy(() -> Withholding.restoredIfUnchanged(new ScenarioSource("a", edited)))
        .hasMessageContaining("was edited");
  }

  @Test
  void keyWithASecretInItsPathIsWithheld() {
    Masking.hide("mArK-route-5");
    String text =
        OTHER_PROGRAMS + "  mitigations: [{set: {topology.edge.routes./mArK-route-5: a}}]";

    String saved = Withholding.saved(text);

    assertUnmarked("the text", saved);
    assertThat(Withholding.restored(new ScenarioSource("saved", saved)))
        .contains("topology.edge.routes./mArK-route-5");
  }

  @Test
  void referenceAndSourceDoNotNameAKeyWithASecret() throws IOException {
    Files.writeString(scenario, SCENARIO.replace("/etc/key", "/etc/mArK-hook-1"));
    assertUnmarked("scenario.yaml", Files.readString(save()));
    moveToOtherMachine();

    assertThat(read(project.resolve("run/scenario.yaml")).hash())
        .isEqualTo(read(project.resolve("tills.yaml")).hash());
  }

  @Test
  void oldValuesGoOnceNoScenarioIsWhereItWasSaved() throws IOException {
    Path values = folder.resolve("values");
    String kept = Withholding.saved(OTHER_PROGRAMS, scenario);
    for (int run = 0; run < 20; run++) { // more than a file lists
      Path later = Files.createDirectories(project.resolve("runs/" + run));
      Withholding.saved(OTHER_PROGRAMS, later);
    }
    Files.move(project.resolve("runs"), folder.resolve("deleted"));
    String gone = Withholding.saved(OTHER_PROGRAMS.replace(MARK, "gone"), project.resolve("gone"));
    try (Stream<Path> files = Files.list(values)) {
      files.forEach(file -> file.toFile().setLastModified(0));
    }
    String moved =
        Withholding.saved(OTHER_PROGRAMS.replace(MARK, "moved"), project.resolve("moved"));
    // A JVM looks for old files once in each folder.
    System.setProperty(STORE, Files.move(values, folder.resolve("later")).toString());

    Withholding.saved(OTHER_PROGRAMS.replace(MARK, "new"));

    assertThat(Withholding.restored(new ScenarioSource("kept", kept))).contains(MARK);
    assertThat(Withholding.restored(new ScenarioSource("recent", moved))).contains("moved");
    assertThatThrownBy(() -> Withholding.restored(new ScenarioSource("old", gone)))
        .hasMessageContaining("90");
  }

  private static void assertUnmarked(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertUnmarked(file.toString(), contentOf(file));
      }
    }
  }

  private static String contentOf(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    boolean isCompressed = bytes.length > 1 && bytes[0] == 0x1f && bytes[1] == (byte) 0x8b;
    try (InputStream in = Files.newInputStream(file)) {
      return new String(isCompressed ? new GZIPInputStream(in).readAllBytes() : bytes, ISO_8859_1);
    }
  }
}

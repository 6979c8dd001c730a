package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A scenario file runs the Pekko application in the jars of --models. */
class PekkoApplicationIT {
  private static String models = "";
  @TempDir private Path folder;

  @BeforeAll
  static void build(@TempDir Path jars) throws IOException {
    models = PekkoShop.build(jars);
  }

  @Tag("long")
  @Test
  void twoJvmsGiveTheHashOfOne() throws IOException {
    Cli.Said one = run(PekkoShop.scenario());
    Cli.Said two = run(PekkoShop.scenario(), "--jvms", "2");

    assertThat(List.of(one, two)).allMatch(said -> said.code() == 0);
    assertThat(two.out()).contains("jvms  ").doesNotContain("lost at");
    assertThat(one.out()).doesNotContain("answered too late");
    assertThat(hash(two)).isEqualTo(hash(one));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "main: com.example.Shop, arguments: [shop.sign]",
        "main: com.example.Shop, onStart: [com.example.Customers.complain]",
        "guardian: com.example.Shop.guardian, onStart: [com.example.Customers.complain]"
      })
  void theCodeSeesTheResourceWithItsOverrides(String code) throws IOException {
    Cli.Said said = run(with(code + ", resource: night.conf, overrides: [shop.owner = bob]"));

    assertThat(said.out() + said.err()).contains("bob-closed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      guardian: com.example.Shop.gaurdian | Maybe "guardian"?
      guardian: com.exampel.Shop.guardian | Maybe "com.example.Shop"?
      guardian: com.example.Shop | is not that of a method
      guardian: com.example.Shop.title | returns java.lang.String
      guardian: com.example.Shop.dumpStack | no public static method dumpStack()
      guardian: java.lang.System.lineSeparator | only classes of --models
      main: dev.cascade.cli.CascadeMain | only classes of --models
      main: com.example.Customers | no public static method main(String[])
      resource: night.conf | either a guardian or a main class
      guardian: com.example.Shop.guardian, arguments: [a] | only for a main class
      guardian: com.example.Shop.guardian, resource: cloud.conf | Maybe set it in the overrides?
      main: com.example.Shop, onStart: [com.example.Customers.strat] | Maybe "start"?
      main: com.example.Shop, resource: nigth.conf | Maybe "night.conf"?
      main: com.example.Shop, overrides: [shop.owner] | cannot be read
      main: com.example.Shop, overrides: ['include "night"'] | can have no include
      main: com.example.Shop, overrides: ['a += b'] | can have no include, substitution
      main: com.example.Shop, overrides: ['pekko.extensions = [java.lang.Object]'] | only classes of --models
      """)
  void aMistakeIsFoundWhenTheFileIsLoaded(String application, String message) throws IOException {
    Cli.Said said = validate(with(application), models);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.out()).contains("shop.yaml:11:").containsIgnoringWhitespaces(message);
  }

  @Tag("long")
  @Test
  void aFailedRunNamesNoDefaultsOfEarlierReleases() throws IOException {
    Cli.Said said = run(PekkoShop.scenario().replace("within: 10s", "within: 2s"), "-o", "json");

    assertThat(said.code()).as(said.out() + said.err()).isEqualTo(1);
    assertThat(said.out())
        .contains("written for release 0.5")
        .doesNotContainPattern("written for release 0\\.[1-4]");
  }

  @Test
  void anErrorIsShownAtTheLineOfItsValue() throws IOException {
    assertThat(validate(PekkoShop.scenario().replace(".guardian", ".x"), models).out())
        .contains("shop.yaml:12:");
    assertThat(validate(PekkoShop.scenario().replace(".start", ".x"), models).out())
        .contains("shop.yaml:15:");
  }

  @Test
  void aMistypedOverrideGetsAWarning() throws IOException {
    assertThat(validate(PekkoShop.scenario().replace("stable", "stabel"), models).out())
        .contains("shop.yaml:14:", "resolver.stable-after\"?");
  }

  @Test
  void anOverrideCanGiveAVariableOfTheEnvironment() throws IOException {
    String scenario =
        with(
            "guardian: com.example.Shop.guardian, resource: cloud.conf, overrides: [OWNER_OF_THE_SHOP = eve]");

    assertThat(validate(scenario, models)).matches(said -> said.code() == 0);
  }

  @Test
  void withoutJarsTheOptionIsSuggested() throws IOException {
    assertThat(new Cli(folder).call("validate", file(PekkoShop.scenario())).out())
        .containsIgnoringWhitespaces("Maybe add --models");
  }

  @ParameterizedTest
  @CsvSource({"cores: 2, true", "isolated: true, false"})
  void onlyANodeThatDemandsIsolationSeesNoRealFile(String key, boolean isSeen) throws IOException {
    Cli.Said said =
        run(
            with("main: com.example.Shop, onStart: [com.example.Customers.read]")
                .replace("application:", key + "\n        application:"));

    assertThat(said.out() + said.err()).containsIgnoringWhitespaces("real file: " + isSeen);
  }

  @Test
  void ownJarsAreCheckedToo() throws IOException {
    String jvm = "jvm: {jars: [%s]}\n        application:".formatted(models);

    assertThat(
            validate(
                    PekkoShop.scenario().replace("application:", jvm).replace(".start", ".strat"),
                    models)
                .out())
        .containsIgnoringWhitespaces("Maybe \"start\"?");
  }

  private static String with(String application) throws IOException {
    return PekkoShop.scenario()
        .replaceFirst(
            "(?s)application:.*?start]",
            Matcher.quoteReplacement("application: {" + application + "}"));
  }

  private String file(String scenario) throws IOException {
    return Files.writeString(folder.resolve("shop.yaml"), scenario).toString();
  }

  private Cli.Said validate(String scenario, String jars) throws IOException {
    return new Cli(folder).call("validate", file(scenario), "--models", jars);
  }

  private Cli.Said run(String scenario, String... options) throws IOException {
    return new Cli(folder)
        .keeping(
            Stream.concat(
                    Stream.of("run", file(scenario), "-q", "--models", models), Stream.of(options))
                .toArray(String[]::new));
  }

  private static String hash(Cli.Said said) {
    return Pattern.compile("\\b[0-9a-f]{16}\\b")
        .matcher(said.out())
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }
}

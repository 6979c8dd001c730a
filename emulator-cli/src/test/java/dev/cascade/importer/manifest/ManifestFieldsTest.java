package dev.cascade.importer.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.FileInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("incident")
class ManifestFieldsTest {
  @TempDir Path folder = Path.of("");

  /** A deployment whose order of variables, labels, image and ConfigMap's hash are drawn. */
  private Map<String, String> fields(Random random, String mode) throws IOException {
    List<String> variables =
        new ArrayList<>(
            List.of(
                "{name: A, value: x}",
                "{name: B, value: y}",
                "{name: MODE, value: %s}".formatted(mode)));
    Collections.shuffle(variables, random);
    String text =
        """
        # revision %1$d
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, labels: {version: v%1$d}, annotations: {checksum/config: c%1$d}}
        spec:
          template:
            spec:
              containers:
                - name: main
                  image: shop:%1$d
                  envFrom: [{configMapRef: {name: settings-%2$s}}]
                  env: %3$s
        """
            .formatted(
                random.nextInt(1000),
                String.valueOf("bcdfghkmt".charAt(random.nextInt(9))).repeat(10),
                variables);
    Map<String, String> values = new TreeMap<>();
    ManifestFields.of(List.of(FileInput.named(Files.writeString(folder.resolve("web.yaml"), text))))
        .values()
        .forEach(
            fields ->
                fields
                    .values()
                    .forEach(
                        one -> values.merge(one.shown(), one.value().toString(), String::concat)));
    return values;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void onlyAChangedValueMakesADifference(long seed) throws IOException {
    Random random = new Random(seed);
    Map<String, String> first = fields(random, "fast");

    assertThat(fields(random, "fast")).isEqualTo(first);
    assertThat(fields(random, "slow").entrySet())
        .filteredOn(field -> !first.entrySet().contains(field))
        .extracting(Map.Entry::getKey)
        .containsExactly("env.MODE");
  }
}

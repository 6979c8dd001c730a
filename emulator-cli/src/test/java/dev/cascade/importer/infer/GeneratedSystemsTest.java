package dev.cascade.importer.infer;

import static dev.cascade.importer.manifest.Texts.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.deployment.Manifests;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.FileTree;
import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.draft.Overlay;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.manifest.Texts;
import dev.cascade.importer.source.SourceTree;
import dev.cascade.importer.stack.StackTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Names and the order of files change no role and no call that has better evidence (issue 67). */
@Tag("incident")
class GeneratedSystemsTest {
  private static final List<String> MISLEADING =
      List.of(
          "create-order",
          "seed-catalog",
          "backup",
          "mail-worker",
          "orders-db",
          "redis",
          "cron",
          "frontend",
          "config-service",
          "eureka",
          "init",
          "event-consumer",
          "api-gateway",
          "kafka",
          "web",
          "scheduler",
          "postgres",
          "migrations",
          "prometheus",
          "nginx");

  /** A kind of part with its true role; an address with this scheme leads to it. */
  private record Make(Role role, String image, String command, String scheme) {}

  private static final List<Make> MAKES =
      List.of(
          new Make(Role.SERVER, "", "start", "http"),
          new Make(Role.SERVER, "", "start", "grpc"),
          new Make(Role.WORKER, "", "sidekiq", ""),
          new Make(Role.SCHEDULED, "", "celery, beat", ""),
          new Make(Role.DATABASE, "postgres", "", "postgres"),
          new Make(Role.CACHE, "redis", "", "redis"),
          new Make(Role.BROKER, "rabbitmq", "", "amqp"));

  private record Part(Make make, Set<Integer> callees) {}

  @TempDir Path folder = Path.of("");

  static IntStream seeds() {
    Integer one = Integer.getInteger("cascade.seed");
    return one == null
        ? IntStream.rangeClosed(1, Boolean.getBoolean("cascade.full") ? 1000 : 60)
        : IntStream.of(one);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void findsTheTrueSystemUnderAnyNamesAndInAnyOrder(int seed) throws IOException {
    Random random = new Random(seed);
    List<Part> parts = system(random);
    List<String> names = new ArrayList<>(MISLEADING);
    Collections.shuffle(names, random);
    List<Input> files = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      files.add(
          FileInput.named(
              Files.writeString(
                  folder.resolve(i + ".yaml"), text(i, parts, names, seed % 2 == 0))));
    }
    Collections.shuffle(files, random);

    Draft draft =
        Manifests.read(
            files,
            StackTable.BUNDLED,
            new SourceTree(
                new FileView(FileTree.DISK, List.of()), new Overlay(Map.of()), List.of()));

    String repeat = "mvn -Dunchecked test -Dtest=GeneratedSystemsTest -Dcascade.seed=" + seed;
    assertThat(draft.services).as(repeat).containsOnlyKeys(names.subList(0, parts.size()));
    for (int i = 0; i < parts.size(); i++) {
      Service service = draft.service(names.get(i));
      assertThat(service.role())
          .as("%s; %s", service.name, repeat)
          .isEqualTo(parts.get(i).make().role());
      assertThat(service.dependencies().keySet())
          .as("%s; %s", service.name, repeat)
          .containsExactlyInAnyOrderElementsOf(
              parts.get(i).callees().stream().map(names::get).toList());
    }
  }

  /** The first part is a published server; each other that answers has an earlier caller. */
  private static List<Part> system(Random random) {
    List<Part> parts = new ArrayList<>(List.of(new Part(MAKES.get(0), new TreeSet<>())));
    for (int size = 3 + random.nextInt(8); parts.size() < size; ) {
      Make make = MAKES.get(random.nextInt(MAKES.size()));
      List<Part> callers = parts.stream().filter(one -> !one.make().role().isStore()).toList();
      for (int i = 0; i < 2 && !make.scheme().isEmpty(); i++) {
        callers.get(random.nextInt(callers.size())).callees().add(parts.size());
      }
      parts.add(new Part(make, new TreeSet<>()));
    }
    return parts;
  }

  private static String text(int index, List<Part> parts, List<String> names, boolean isCompose) {
    Make make = parts.get(index).make();
    String name = names.get(index);
    String image = make.image().isEmpty() ? "acme/part" + index : make.image();
    String variables =
        parts.get(index).callees().stream()
            .map(
                callee ->
                    (isCompose
                            ? "'PEER%d_URL=%s://%s:7000'"
                            : "{name: PEER%d_URL, value: '%s://%s:7000'}")
                        .formatted(callee, parts.get(callee).make().scheme(), names.get(callee)))
            .collect(Collectors.joining(", "));
    if (isCompose) {
      return "services:\n  %s: {image: %s, command: [%s], environment: [%s], ports: [%s]}\n"
          .formatted(name, image, make.command(), variables, index == 0 ? "'80:80'" : "");
    }
    return deployment(name, name, "args: [%s], env: [%s]".formatted(make.command(), variables))
            .replace("acme/" + name, image)
        + (make.scheme().isEmpty()
            ? ""
            : Texts.service(name)
                .replace("spec: {", index == 0 ? "spec: {type: LoadBalancer, " : "spec: {"));
  }
}

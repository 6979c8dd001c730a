package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.Trees.put;

import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;

/** Writes a container as the keys that a deployment and a sidecar share. */
final class ContainerReader {
  /** The user's keys that the result contains already. */
  static final List<String> MERGED = List.of("model", "config", "sidecars");

  private static final List<String> PROBE_NUMBERS =
      List.of(
          "initialDelaySeconds",
          "periodSeconds",
          "timeoutSeconds",
          "successThreshold",
          "failureThreshold");

  private final Reading reading;
  private final Node container;
  private final String name;
  private final Mapping own;
  private final boolean isSidecar;
  private Mapping keys;
  private boolean runsCommands;

  /** Creates a reader, given the user's keys for this container. */
  ContainerReader(Reading reading, Node container, Mapping own, boolean isSidecar) {
    this.reading = reading;
    this.container = container;
    this.name = container.text("name");
    this.own = own;
    this.isSidecar = isSidecar;
    this.keys = Trees.empty(container);
  }

  Mapping read() {
    Node image = container.get("image");
    Node given = reading.program(image.text());
    given.accept();
    Mapping program =
        Trees.merged(
            given.tree() instanceof Mapping found ? found : Tree.emptyMapping(own.location()),
            own.only(List.of("model", "config")));
    if (program.text("model") == null && reading.runsImages()) {
      Mapping ofImage = put(Trees.empty(image), "image", image.text(), image);
      program =
          Trees.merged(
              put(put(Trees.empty(image), "model", "linux", image), "config", ofImage, image),
              program);
    }
    String model = program.text("model");
    if (model == null) {
      reading.refuse(
          image,
          "No program stands for the image (%s) of the container (%s). Maybe %s, %s, or %s?",
          image.text(),
          name,
          reading.wording.runsImages(),
          reading.wording.image(Reading.repository(image.text())),
          reading.wording.without(name));
      return keys;
    } else if (!model.matches("jvm|linux|postgres")) {
      reading.refuse(
          Node.of(program).get("model"),
          "The model (%s) cannot stand for an image. Maybe jvm, linux or postgres? The command import makes models of a manifest.",
          model);
      return keys;
    }
    Mapping config = Trees.below(program, "config");
    ContainerEnvironment environment = new ContainerEnvironment(reading, container, config);
    boolean hasImage = model.equals("linux") && config.get("image") != null;
    runsCommands = model.equals("linux");
    environment.volumes.user.isExact = hasImage;
    PostgresContainer postgres = new PostgresContainer(reading, container, environment);
    if (!model.equals("postgres")) {
      container.items("volumeMounts").forEach(environment::mount);
    }
    ContainerCommand command = new ContainerCommand(reading, container, environment, config);
    keys = program;
    if (!(program.get("config") instanceof Tree.Scalar)) { // which the binder reports
      keys =
          keys.with(
              "config",
              program.keyLocation("config"),
              switch (model) {
                case "jvm" -> command.ofJvm();
                case "linux" -> hasImage ? command.ofImage(container) : command.ofLinux();
                default -> postgres.addTo(config, command.words);
              });
    }
    keys = environment.volumes.addTo(keys);
    stopSignal(container.get("lifecycle", "stopSignal"), model);
    resources();
    probe("readiness", "readinessProbe", environment);
    probe("liveness", "livenessProbe", environment);
    probe("startupProbe", "startupProbe", environment);
    preStop(container.get("lifecycle", "preStop"), environment.variables(), hasImage);
    Node postStart = container.get("lifecycle", "postStart");
    List<String> hook = postStart.items("exec", "command").stream().map(Node::text).toList();
    if (!postStart.exists() || reading.isLeftOut(name + ".postStart")) {
      postStart.accept();
    } else if (runsCommands && !hook.isEmpty()) {
      keys = put(keys, "postStart", hook, postStart);
    } else {
      reading.refuse(
          postStart,
          "The postStart hook of the container (%s) cannot run here. Maybe %s?",
          name,
          reading.wording.without(name + ".postStart"));
    }
    return keys;
  }

  /** The advice to give this container some keys. */
  private String advice(String yaml) {
    return reading.wording.keys(
        isSidecar ? "sidecars: [{name: %s, %s}]".formatted(name, yaml) : yaml);
  }

  private void stopSignal(Node signal, String model) {
    Mapping config = Trees.below(keys, "config");
    String usual = model.equals("postgres") ? "SIGINT" : "SIGTERM";
    if (signal.text().isEmpty()
        || (signal.is(usual) && config.get("image") == null)
        || config.get("stopSignal") != null) {
      signal.accept();
    } else if (model.equals("linux")) {
      keys =
          put(
              keys,
              "config",
              put(config, "stopSignal", signal.text().toLowerCase(Locale.ROOT), signal),
              signal);
    } else if (!reading.isLeftOut(name + ".stopSignal")) {
      reading.refuse(
          signal,
          "The model (%s) gets only %s here, but the container (%s) has another stopSignal. Maybe %s?",
          model,
          usual,
          name,
          reading.wording.without(name + ".stopSignal"));
    }
    signal.accept();
  }

  private void resources() {
    Node resources = container.get("resources");
    for (String bound : List.of("requests", "limits")) {
      for (String resource : List.of("cpu", "memory")) {
        Node amount = resources.get(bound, resource);
        if (!amount.text().matches("0?")) {
          Mapping all =
              keys.get("resources") instanceof Mapping some ? some : Trees.empty(resources);
          Mapping amounts =
              put(Trees.below(all, bound), resource, Objects.requireNonNull(amount.tree()), amount);
          keys = put(keys, "resources", put(all, bound, amounts, amount), resources);
        }
      }
    }
  }

  private void probe(String key, String field, ContainerEnvironment environment) {
    Node probe = container.get(field);
    if (!probe.exists() || Trees.isNull(own.get(key))) {
      probe.accept();
      return;
    }
    PROBE_NUMBERS.forEach(number -> reading.number(probe, number));
    Mapping values = (Mapping) Trees.at(probe.location(), ProbeFields.timing(probe));
    String mechanism = ProbeFields.mechanism(probe);
    Node action = probe.get(mechanism);
    Mapping over = Trees.below(own, key);
    String instead =
        "%s, or %s".formatted(advice(key + ": {type: tcp, port: 8080}"), advice(key + ": null"));
    boolean isHttp = mechanism.equals("httpGet");
    if (over.get("type") != null || (!isHttp && over.get("path") != null)) {
      action
          .accept(); // the user's mechanism keeps the file's times, and its port unless it has one
      if (action.get("port").exists() && over.get("port") == null) {
        values = put(values, "port", port(action), action);
      }
    } else if (mechanism.isEmpty()) {
      reading.refuse(
          probe,
          "The %s has no httpGet, tcpSocket, grpc or exec. Maybe it is wrongly indented?",
          field);
    } else if (mechanism.equals("exec") && runsCommands) {
      List<String> command =
          action.items("command").stream()
              .map(word -> environment.expandedForProbe(word, container))
              .toList();
      values = put(put(values, "type", "exec", action), "command", command, action);
    } else if (!isHttp && !mechanism.equals("tcpSocket")) {
      reading.refuse(
          action,
          "The %s of the container (%s) uses %s, which cannot run here. Maybe %s?",
          field,
          name,
          mechanism,
          instead);
    } else if (isPlain(action, instead)) {
      values =
          isHttp ? put(values, "path", path(action), action) : put(values, "type", "tcp", action);
      values = over.get("port") != null ? values : put(values, "port", port(action), action);
      action.get("port").accept();
      values = withHeaders(values, action);
    }
    keys = put(keys, key, values, probe);
  }

  private static Mapping withHeaders(Mapping request, Node action) {
    Mapping all = request;
    for (Node header : action.items("httpHeaders")) {
      Mapping headers = Trees.below(all, "headers");
      String name =
          headers.entries().keySet().stream()
              .filter(header.text("name")::equalsIgnoreCase)
              .findFirst()
              .orElse(header.text("name"));
      String earlier = headers.get(name) == null ? "" : headers.text(name) + "\n";
      all = put(all, "headers", put(headers, name, earlier + header.text("value"), header), header);
    }
    return all;
  }

  /** Refuses a request that uses TLS, or goes to another host than the pod. */
  private boolean isPlain(Node action, String instead) {
    for (Node field : List.of(action.get("scheme"), action.get("host"))) {
      if (!field.text().matches("(HTTP)?")) {
        reading.refuse(
            field,
            "Probes and hooks send only plain HTTP to their own pod here, without a scheme or a host (%s). Maybe %s?",
            field.text(),
            instead);
        return false;
      }
    }
    return true;
  }

  private static String path(Node request) {
    String path = request.text("path");
    return path.startsWith("/") ? path : "/" + path;
  }

  /** The kubelet looks for a name among the ports of this container alone. */
  private int port(Node action) {
    Node port = action.get("port");
    int number =
        container.items("ports").stream()
            .filter(one -> ProbeFields.isPortName(port) && one.text("name").equals(port.text()))
            .map(one -> one.get("containerPort"))
            .findFirst()
            .orElse(port)
            .count(0);
    if (number == 0) {
      reading.refuse(
          port,
          "The port (%s) is no number, and no name of a port of the container (%s). Maybe add it to its ports?",
          port.text(),
          name);
    }
    return number;
  }

  private void preStop(Node hook, Map<String, String> variables, boolean hasImage) {
    if (!hook.exists() || own.get("preStop") != null || own.get("preStopRequest") != null) {
      hook.accept();
      return;
    }
    String instead =
        advice("preStop: 5s") + ", or " + advice("preStopRequest: {path: /drain, port: 8080}");
    Node request = hook.get("httpGet");
    OptionalInt seconds = reading.number(hook.get("sleep"), "seconds");
    List<String> command = hook.items("exec", "command").stream().map(Node::text).toList();
    Sleeps sleeps = new Sleeps(command, variables);
    if (request.exists()) {
      if (isPlain(request, instead)) {
        Mapping values =
            withHeaders(put(Trees.empty(request), "path", path(request), request), request);
        keys = put(keys, "preStopRequest", put(values, "port", port(request), request), hook);
      }
    } else if (seconds.isPresent()) {
      keys = put(keys, "preStop", seconds.getAsInt() + "s", hook);
    } else if (!command.isEmpty() && (hasImage || (runsCommands && sleeps.doesMore()))) {
      keys = put(keys, "preStopRequest", put(Trees.empty(hook), "command", command, hook), hook);
    } else if (sleeps.isBroken()) {
      reading.refuse(
          hook,
          "The sleep of preStop fails at once, as its command is split into the wrong words. Maybe command: [sleep, \"5\"], or %s?",
          advice("preStop: 0s"));
    } else if (command.isEmpty() || sleeps.doesMore()) {
      reading.refuse(
          hook,
          "The preStop hook of the container (%s) is no plain sleep or HTTP request, and cannot run here. Maybe %s? Only a Linux program can run its command.",
          name,
          instead);
    } else {
      keys = put(keys, "preStop", sleeps.millis() + "ms", hook);
    }
  }
}

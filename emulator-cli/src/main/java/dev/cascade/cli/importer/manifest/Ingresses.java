package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Clues.Clue;
import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.cli.importer.draft.Keys;
import dev.cascade.cli.importer.draft.Proxy;
import dev.cascade.cli.importer.draft.Proxy.Match;
import dev.cascade.cli.importer.draft.Service;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.cli.importer.manifest.KubernetesObjects.Item;
import dev.cascade.cli.importer.stack.Products;
import dev.cascade.cli.importer.stack.StackReader;
import dev.cascade.cli.importer.stack.StackTable;
import dev.cascade.node.Presets;
import dev.cascade.scenario.config.Stack;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes one proxy of the Ingresses of each class whose controller the table of stacks knows. */
final class Ingresses {
  /** These annotations have the names and values of nginx's directives. */
  private static final String ANNOTATION = "nginx.ingress.kubernetes.io/";

  private static final Pattern EXPRESSION = Pattern.compile("[(\\[*+?|$\\\\]");

  private record Controller(Stack stack, Node place, Routes routes) {}

  private final Map<String, Controller> controllers = new LinkedHashMap<>();
  private final StackTable table;
  private final List<Draft.Note> remarks;
  private final Notes notes;

  Ingresses(StackTable table, Draft draft, Notes notes) {
    this.table = table;
    this.remarks = draft.notes;
    this.notes = notes;
  }

  /**
   * Adds a path of an Ingress, and returns whether its controller is known.
   *
   * @param rule for the default backend a node without host, and the path one without a path
   */
  boolean add(Item ingress, Node rule, Node path, String target, Node place) {
    Node annotations = ingress.node().get("metadata", "annotations");
    Node name = ingress.spec("ingressClassName").or(annotations.get("kubernetes.io/ingress.class"));
    Stack stack = controller(name.text());
    if (stack == null) {
      return false;
    }
    Routes routes =
        controllers
            .computeIfAbsent(
                name.text(),
                unused -> new Controller(stack, name, new Routes(notes, Shown.name(stack.name()))))
            .routes();
    Map<String, Clue> others = new LinkedHashMap<>();
    annotations.entries().forEach((key, value) -> others.put(key, value.clue(key, value.text())));
    others.keySet().removeIf(key -> key.startsWith(ANNOTATION + "proxy-"));
    Keys keys = StackReader.annotated(table, stack, ingress.title(), others, remarks);
    new NginxLimits(notes, ingress.title()).putRoute(key -> annotation(annotations, key), keys);
    String written = path.text("path").isEmpty() ? "/" : path.text("path");
    Match match =
        switch (path.text("pathType")) {
          case "Exact" -> Match.EXACT;
          case "Prefix" -> Match.SEGMENTS;
          default -> Match.PREFIX;
        };
    routes.add(
        rule.text("host"),
        EXPRESSION.matcher(written).find() ? Match.UNKNOWN : match,
        written,
        annotations.get(ANNOTATION + "rewrite-target").exists() ? "/" : null,
        target,
        place,
        keys);
    return true;
  }

  /** A cluster may have several classes of one controller: nginx, nginx-internal. */
  private @Nullable Stack controller(String ingressClass) {
    if (ingressClass.isEmpty()) {
      return null;
    }
    List<String> words = Products.words(ingressClass);
    return table.of(Presets.Role.PROXY).stream()
        .filter(
            stack ->
                stack.recognise().classes().stream()
                    .anyMatch(one -> one.equals(ingressClass) || words.contains(one)))
        .findFirst()
        .orElse(null);
  }

  private static @Nullable Directive annotation(Node annotations, String key) {
    Node value = annotations.get(ANNOTATION + "proxy-" + key.replace('_', '-'));
    return value.exists()
        ? new Directive(key, List.of(value.text().strip().split("\\s+")), List.of(), value)
        : null;
  }

  /**
   * Adds the proxies, as entries.
   *
   * @param workloads among which a controller may be
   */
  void addTo(Draft draft, List<Workload> workloads) {
    for (Controller controller : controllers.values()) {
      String name = "ingress";
      for (int i = 2; draft.services.containsKey(name) || draft.groups.containsKey(name); i++) {
        name = "ingress-" + i;
      }
      Service service =
          workloads.stream()
              .filter(one -> one.main().text("image").contains(controller.stack().name() + "/"))
              .map(Workload::service)
              .filter(one -> one.proxy == null)
              .findFirst()
              .orElse(null);
      service = service == null ? draft.service(name) : service;
      Node place = controller.place();
      Proxy proxy =
          new Proxy(
              new Keys().put("preset", Shown.name(controller.stack().name()), place.origin()),
              controller.routes().ordered(),
              true);
      service.proxy = proxy;
      for (Proxy.Route route : proxy.routes()) {
        if (route.target() != null) {
          service.dependencies.putIfAbsent(route.target(), route.origin());
        }
      }
      draft.entries.add(new Draft.Entry(service.name, null, null, place.origin()));
    }
  }
}

package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.ManifestKeys.MANIFEST;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.models.kubernetes.DeploymentConfig;
import dev.cascade.models.kubernetes.KubernetesModel;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.Shorthand;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.SiblingFile;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Lets a scenario's deployment name a manifest; no API. */
public final class ManifestShorthand implements Shorthand {
  /** Keys from the spec on, without the items of lists; a mitigation's path names the item. */
  private static final String IN_DEPLOYMENT = ".*\\btopology\\..*\\bdeployments(\\.[a-z0-9-]+)?\\.";

  private static final Pattern FILES = Pattern.compile(IN_DEPLOYMENT + MANIFEST);
  private static final Pattern IMAGE = Pattern.compile(IN_DEPLOYMENT + "images\\..+");

  /** Creates it for the service loader. */
  public ManifestShorthand() {}

  @Override
  public Class<? extends Record> owner() {
    return DeploymentConfig.class;
  }

  @Override
  public Class<? extends Record> keys() {
    return ManifestKeys.class;
  }

  @Override
  public Mapping withFiles(Mapping spec, ScenarioSource source, Problems problems) {
    Path folder = source.directory();
    return folder == null
        ? spec
        : Trees.mapped(spec, (key, value) -> new Inlining(source, folder, problems).in(value, key));
  }

  private record Inlining(ScenarioSource source, Path folder, Problems problems) {
    Tree in(Tree tree, String path) {
      boolean isInDeployment = path.contains("deployments");
      if (isInDeployment && FILES.matcher(path).matches() && !Trees.isNull(tree)) {
        return objects(tree);
      } else if (tree instanceof Sequence list) {
        return new Sequence(
            list.location(), list.items().stream().map(one -> in(one, path)).toList());
      }
      if (!(tree instanceof Mapping keys)) {
        return tree;
      }
      String model = keys.text("model");
      if (model != null && isInDeployment && IMAGE.matcher(path).matches()) {
        return withFolder(keys);
      } else if (model != null && !isInDeployment && !model.equals(KubernetesModel.NAME)) {
        return keys;
      }
      String patched = keys.get("op") == null ? null : keys.text("path");
      return Trees.mapped(
          keys,
          (key, value) ->
              in(value, patched != null && key.equals("value") ? patched : path + "." + key));
    }

    private Mapping withFolder(Mapping image) {
      Tree given = image.get("config");
      Mapping config = Trees.below(image, "config");
      String text = Substitution.escaped(folder.toAbsolutePath().normalize().toString());
      return given instanceof Scalar || config.get(ProgramModel.FOLDER) != null
          ? image
          : image.with(
              "config",
              image.keyLocation("config"),
              config.with(
                  ProgramModel.FOLDER, config.location(), Trees.at(config.location(), text)));
    }

    private Tree objects(Tree named) {
      List<Tree> objects = new ArrayList<>();
      Problems own = new Problems();
      for (Tree item : named instanceof Sequence list ? list.items() : List.of(named)) {
        if (item instanceof Scalar file && !file.text().contains("$(")) {
          read(file, own).forEach(object -> objects.add(Substitution.escaped(object)));
        } else {
          objects.add(item);
        }
      }
      problems.addAll(own);
      return own.errors().isEmpty()
          ? new Sequence(named.location(), Manifest.withoutUnusedSecrets(objects))
          : Trees.broken(named.location());
    }

    private List<Tree> read(Scalar file, Problems found) {
      try {
        String text = ScenarioSource.file(SiblingFile.of(file.text(), folder)).text();
        String name = Path.of(source.name()).resolveSibling(file.text()).toString();
        return Manifest.objectsOf(new ScenarioSource(name, text), found);
      } catch (IOException | IllegalArgumentException | ScenarioException unusable) {
        found.error(file.location(), String.valueOf(unusable.getMessage()));
        return List.of();
      }
    }
  }

  @Override
  public Mapping expanded(Mapping spec, Problems problems) {
    String key = Section.TOPOLOGY.key;
    if (!(spec.get(key) instanceof Sequence entries)) {
      return spec;
    }
    List<Tree> items = entries.items().stream().map(entry -> inEntry(entry, problems)).toList();
    return spec.with(key, spec.keyLocation(key), new Sequence(entries.location(), items));
  }

  private static Tree inEntry(Tree item, Problems problems) {
    return item instanceof Mapping entry
            && KubernetesModel.NAME.equals(entry.text("model"))
            && entry.get("config") instanceof Mapping cluster
        ? entry.with(
            "config", entry.keyLocation("config"), inCluster(cluster, Wording.SCENARIO, problems))
        : item;
  }

  /** Returns a cluster's settings with ordinary deployments, and the further Services of these. */
  static Mapping inCluster(Mapping cluster, Wording wording, Problems problems) {
    if (!(cluster.get("deployments") instanceof Sequence written)) {
      return cluster;
    }
    List<Tree> deployments = new ArrayList<>();
    ServiceList services = new ServiceList();
    for (Tree item : written.items()) {
      if (item instanceof Mapping keys) {
        Manifest.hideSecrets(Trees.items(keys, MANIFEST), Node.of(keys).get("secrets"));
      }
      deployments.add(
          item instanceof Mapping keys && keys.get(MANIFEST) != null
              ? DeploymentReader.read(keys, services, wording, problems)
              : item);
    }
    return services.addTo(
        cluster.with(
            "deployments",
            cluster.keyLocation("deployments"),
            new Sequence(written.location(), deployments)));
  }
}

package dev.cascade.study.audit.system;

import dev.cascade.node.Model;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Profile;
import dev.cascade.node.Profile.Limit;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import java.util.ArrayList;
import java.util.List;

/** Takes a model's profile, or infers one from the keys of a model that declares none. */
final class Profiles {
  private Profiles() {}

  /**
   * The profile of an entry, a load or a deployment.
   *
   * @param settings the place of the configuration in the scenario
   * @throws IllegalArgumentException if the model declares a key that its configuration lacks
   */
  static <C> Profile of(Model<C> model, C config, Setting settings) {
    Profile profile = model.profile(config).orElse(null);
    if (profile == null) {
      return inferred(settings);
    }
    try {
      for (Limit limit : profile.limits()) {
        if (limit.key() != null) {
          settings.declared(limit.key());
        }
      }
      if (profile.kind() == Profile.Kind.CLUSTER) {
        settings.declared(Key.DEPLOYMENTS.text);
      }
    } catch (IllegalArgumentException unknown) {
      throw new IllegalArgumentException(
          "The profile of the model %s does not fit its configuration. %s"
              .formatted(model.name(), unknown.getMessage()),
          unknown);
    }
    return profile;
  }

  /** Keys are taken to mean what they do in the bundled models. A key without a value is none. */
  private static Profile inferred(Setting config) {
    List<Limit> limits = new ArrayList<>();
    int workers = (int) Math.max(1, config.get(Key.WORKERS).number(1));
    if (config.get(Key.PREFORK).text().equals("true")) {
      int threads = (int) Math.max(1, config.get(Key.THREADS).number(1));
      return Profile.of(
          Profile.Kind.WORKER,
          new Limit(Occupancy.Kind.THREADS, threads, threads, Key.THREADS.text));
    }
    if (config.get(Key.STYLE).text().equals("async")) {
      add(limits, Occupancy.Kind.PERMITS, config, Key.MAX_IN_FLIGHT, workers);
    } else {
      add(limits, Occupancy.Kind.THREADS, config, Key.THREADS, workers);
      add(limits, Occupancy.Kind.POOL, config, Key.POOL_SIZE, workers);
      add(limits, Occupancy.Kind.CONNECTIONS, config, Key.MAX_CONNECTIONS, workers);
    }
    return new Profile(inferredKind(config), limits);
  }

  private static void add(
      List<Limit> limits, Occupancy.Kind kind, Setting config, Key key, int workers) {
    long each = (long) config.get(key).number(-1);
    if (each >= 0) {
      limits.add(new Limit(kind, each * workers, workers, key.text));
    }
  }

  private static Profile.Kind inferredKind(Setting config) {
    if (config.get(Key.DEPLOYMENTS).isAccepted()) {
      return Profile.Kind.CLUSTER;
    }
    if (config.get(Key.EXECUTOR).isAccepted()) {
      return Profile.Kind.LOAD;
    }
    if (config.get(Key.QUERIES).isAccepted()) {
      return Profile.Kind.DATABASE;
    }
    if (config.get(Key.MAX_MEMORY).isAccepted()) {
      return Profile.Kind.CACHE;
    }
    return config.get(Key.ENDPOINTS).isAccepted() ? Profile.Kind.SERVER : Profile.Kind.OTHER;
  }
}

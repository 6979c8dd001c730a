package dev.cascade.models.load;

import dev.cascade.models.keys.Keys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Possibly large tables derived from the configuration, built once and shared by all hosts.
 *
 * @param keys sampler of request keys; null if requests have no keys
 * @param users schedule of virtual user starts and stops; null unless users ramp
 */
record Tables(@Nullable Keys keys, @Nullable List<UserSchedule.Step> users) {
  static Tables of(LoadConfig config) {
    return new Tables(
        config.keys() == null ? null : new Keys(config.keys()),
        config.startVus() == null
            ? null
            : List.copyOf(UserSchedule.steps(config.startVus(), config.stages())));
  }
}

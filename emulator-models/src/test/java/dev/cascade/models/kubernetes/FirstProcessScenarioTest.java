package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.RealPodRun.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** A container's first process is PID 1, with the rules of pid_namespaces(7). */
@EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
@Slow
class FirstProcessScenarioTest {
  @Test
  void ignoresSignalsWithoutAHandlerAndAdoptsOrphans() {
    String script =
        "trap 'echo got signal' USR1; kill -KILL 1; kill -STOP 1; kill 1; kill -USR1 1;"
            + " echo got `cut -d' ' -f1,2,4-6 /proc/1/stat` >/proc/1/fd/1;"
            + " (sleep 0.1 & echo $! >orphan); read id <orphan;"
            + " (sleep 1; echo got `cut -d' ' -f3,4 /proc/$id/stat`) & exec sleep 9";
    String pod = "{name: web, replicas: 1, model: linux, config: {command: [sh, -c, \"%s\"]}}";

    assertThat(RealPodRun.of(3, List.of(cluster(pod.formatted(script)))).texts("got"))
        .containsExactly("got signal", "got 1 (sh) 0 1 1", "got Z 1");
  }
}

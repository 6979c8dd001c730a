package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import java.util.List;

/** Sorts the keys of a service (the Compose Specification, 05-services.md) by their effect here. */
final class ServiceKeys {
  private static final List<String> READ =
      words(
          "build command configs container_name depends_on entrypoint env_file environment extends"
              + " group_add healthcheck hostname image init links profiles read_only restart scale"
              + " secrets stop_grace_period stop_signal tmpfs user volumes working_dir");

  /** They limit, describe or publish a container. All hosts reach each other at all ports. */
  private static final List<String> WITHOUT_EFFECT =
      words(
          "annotations attach blkio_config cap_drop cgroup cgroup_parent cpu_count cpu_percent cpu_period"
              + " cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec develop"
              + " dns dns_opt dns_search domainname expose external_links extra_hosts isolation label_file"
              + " labels logging mac_address mem_limit mem_reservation mem_swappiness memswap_limit"
              + " oom_kill_disable oom_score_adj pids_limit ports pull_policy security_opt shm_size"
              + " stdin_open storage_opt sysctls tty ulimits userns_mode");

  /** Docker's default ones, and those for calls that have no effect here. */
  private static final List<String> HARMLESS_CAPABILITIES =
      words(
          "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID IPC_LOCK KILL MKNOD NET_BIND_SERVICE NET_RAW"
              + " SETFCAP SETGID SETPCAP SETUID SYS_CHROOT SYS_NICE");

  private ServiceKeys() {}

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }

  static void check(String name, Node service, Remarks remarks) {
    service
        .entries()
        .forEach(
            (key, value) -> {
              if (!value.exists() || READ.contains(key) || key.startsWith("x-")) {
                return;
              } else if (key.equals("deploy")) {
                value.entries().keySet().stream()
                    .filter(one -> !one.equals("replicas") && !one.equals("restart_policy"))
                    .forEach(one -> remarks.hasNoEffect("deploy." + one));
                value.get("restart_policy").entries().keySet().stream()
                    .filter(one -> !one.equals("condition"))
                    .forEach(one -> remarks.hasNoEffect("restart_policy." + one));
              } else if (isHarmless(key, value)) {
                remarks.hasNoEffect(key.equals("networks") ? "networks (but for aliases)" : key);
              } else {
                String what =
                    key.equals("networks") ? "a fixed address" : "the key (%s)".formatted(key);
                remarks.refuse(
                    value,
                    "The service (%s) has %s, which is not emulated.".formatted(name, what),
                    name,
                    key);
              }
            });
  }

  private static boolean isHarmless(String key, Node value) {
    return switch (key) {
      case "networks" ->
          value.entries().values().stream()
              .noneMatch(
                  one -> one.get("ipv4_address").exists() || one.get("ipv6_address").exists());
      case "cap_add" ->
          value.items().stream()
              .allMatch(
                  one -> HARMLESS_CAPABILITIES.contains(one.text().replaceFirst("^CAP_", "")));
      case "privileged", "use_api_socket" -> !Remarks.isTrue(value);
      case "network_mode" -> value.text().matches("bridge|default");
      case "ipc" -> value.text().matches("private|shareable|host");
      case "platform" -> value.text().matches("linux(/(amd64|x86_64))?");
      default -> WITHOUT_EFFECT.contains(key);
    };
  }
}

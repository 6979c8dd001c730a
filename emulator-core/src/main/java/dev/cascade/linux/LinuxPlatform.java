package dev.cascade.linux;

import dev.cascade.linux.kernel.Command;
import dev.cascade.linux.ptrace.PlatformDenial;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells whether Linux programs can run on this machine. */
public final class LinuxPlatform {

  /** It forks, uses a pipe, and takes a signal. */
  private static final Command SELF_TEST =
      new Command(
          List.of(
              "/bin/sh",
              "-c",
              "trap 'exit 0' USR1; test \"$(echo a)\" = a && kill -USR1 $$; exit 1"),
          Map.of(),
          List.of(),
          1);

  private static boolean hasPassed;

  /** It stays set, as only the first failure to load JNA has its cause. */
  private static boolean wasDenied;

  private LinuxPlatform() {}

  /** Returns a sentence with the way out if they cannot. The first call runs a short self-test. */
  public static synchronized Optional<String> refusal() {
    Optional<String> byName = refusalByName();
    if (byName.isPresent() || hasPassed) {
      return byName;
    }
    try {
      var unused = DiskImages.of(new DiskImages.Recipe(null, Map.of(), SELF_TEST), () -> {});
      hasPassed = true;
      return Optional.empty();
    } catch (RuntimeException | LinkageError unfit) {
      wasDenied |= PlatformDenial.caused(unfit);
      return Optional.of(
          "Linux programs fail their self-test here (%s), so use a machine or a container that allows ptrace and seccomp."
              .formatted(
                  String.valueOf(unfit.getMessage())
                      .replaceAll("\\s+", " ")
                      .replaceFirst("\\.$", "")));
    }
  }

  /** Throws an {@link IllegalStateException} with that sentence. */
  public static void require() {
    refusal()
        .ifPresent(
            reason -> {
              throw new IllegalStateException(reason);
            });
  }

  /** Whether an earlier {@link #refusal} is due to this machine, and not to a bug in the kernel. */
  static synchronized boolean isMachineUnfit() {
    return wasDenied || refusalByName().isPresent();
  }

  private static Optional<String> refusalByName() {
    return refusalOf(System.getProperty("os.name", ""), System.getProperty("os.arch", ""));
  }

  static Optional<String> refusalOf(String system, String architecture) {
    return system.equals("Linux") && architecture.equals("amd64")
        ? Optional.empty()
        : Optional.of(
            "Linux programs cannot run on %s with %s, so use Linux on x86-64."
                .formatted(system, architecture));
  }
}

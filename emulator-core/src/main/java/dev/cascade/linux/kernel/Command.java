package dev.cascade.linux.kernel;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Linux program to start.
 *
 * @param arguments the first is the path of a binary or a script
 * @param software real folders that it may read, beside those of the system
 * @param cores the number that it is told
 * @param app the real folder that it sees as {@link #APP}; null if there is none
 * @param image null if it runs on the machine's installed software
 */
public record Command(
    List<String> arguments,
    Map<String, String> environment,
    List<String> software,
    int cores,
    @Nullable String app,
    @Nullable InImage image) {
  /**
   * The start of a process whose root is an image, and which sees no real folder.
   *
   * @param user a name or number, and any group after a colon; empty for root
   * @param groups further names or numbers
   */
  public record InImage(String user, List<String> groups, String folder, String hostname) {}

  /** The folder in which a program starts. */
  public static final String HOME = "/data";

  /** The same path on each machine, as a longer one would change a run. */
  public static final String APP = "/app";

  /**
   * The real paths that a distribution's programs need. From /etc, these include only the lists of
   * libraries and commands.
   */
  private static final List<String> SYSTEM_SOFTWARE =
      List.of("/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/ld.so.cache", "/etc/alternatives");

  /** Creates one without an app. */
  public Command(
      List<String> arguments, Map<String, String> environment, List<String> software, int cores) {
    this(arguments, environment, software, cores, null, null);
  }

  /** Creates one without an image. */
  public Command(
      List<String> arguments,
      Map<String, String> environment,
      List<String> software,
      int cores,
      @Nullable String app) {
    this(arguments, environment, software, cores, app, null);
  }

  public Command {
    arguments = List.copyOf(arguments);
    environment = Collections.unmodifiableMap(new TreeMap<>(environment));
    software = List.copyOf(software);
  }

  /** The paths at which it sees real files. */
  public List<String> realRoots() {
    return image != null
        ? List.of()
        : Stream.of(SYSTEM_SOFTWARE, software, app == null ? List.<String>of() : List.of(APP))
            .flatMap(List::stream)
            .toList();
  }

  /** Returns the real path behind one that lies below those. */
  public String realPathOf(String path) {
    return isInApp(path) ? app + path.substring(APP.length()) : path;
  }

  public boolean isInApp(String path) {
    return app != null && (path + "/").startsWith(APP + "/");
  }
}

package dev.cascade.models.jvm;

import dev.cascade.scenario.TopologyEntry;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An unchanged JVM program on emulated hosts {@code <name>-1} and on. Immutable. */
public final class JvmProgram {
  private final String name;
  private final int hosts;
  private final JvmConfig config;
  private final Consumer<String> lines;

  private JvmProgram(String name, int hosts, JvmConfig config, Consumer<String> lines) {
    this.name = name;
    this.hosts = hosts;
    this.config = config;
    this.lines = lines;
  }

  /** A program on this many hosts, with the test's class path. */
  public static JvmProgram of(String name, int hosts) {
    List<String> own =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(one -> new File(one).exists())
            .toList();
    return new JvmProgram(
        name,
        hosts,
        new JvmConfig(
            "",
            own,
            List.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(),
            2,
            JvmConfig.Classes.FRESH),
        line -> {});
  }

  /** Replaces the class path. */
  public JvmProgram jars(List<Path> paths) {
    return with(JvmConfigCopy.of(config).classPath(paths.stream().map(Path::toString).toList()));
  }

  public JvmProgram main(Class<?> type, String... arguments) {
    return main(type.getName(), arguments);
  }

  public JvmProgram main(String type, String... arguments) {
    return with(JvmConfigCopy.of(config).main(type).arguments(List.of(arguments)));
  }

  public JvmProgram property(String key, String value) {
    return with(JvmConfigCopy.of(config).properties(plus(config.properties(), key, value)));
  }

  public JvmProgram file(String path, String text) {
    return with(JvmConfigCopy.of(config).files(plus(config.files(), path, text)));
  }

  public JvmProgram classes(JvmConfig.Classes way) {
    return with(JvmConfigCopy.of(config).classes(way));
  }

  /** Gives each printed line to a consumer, after its emulated time and host. */
  public JvmProgram logging(Consumer<String> consumer) {
    return new JvmProgram(name, hosts, config, consumer);
  }

  public TopologyEntry<JvmConfig> entry() {
    return new TopologyEntry<>(
        name, new JvmModel(lines), config, hosts, List.of(), new TreeMap<>());
  }

  private JvmProgram with(JvmConfigCopy changed) {
    return new JvmProgram(name, hosts, changed.build(), lines);
  }

  private static Map<String, String> plus(Map<String, String> old, String key, String value) {
    Map<String, String> all = new TreeMap<>(old);
    all.put(key, value);
    return all;
  }
}

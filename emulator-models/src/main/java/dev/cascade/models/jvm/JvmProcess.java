package dev.cascade.models.jvm;

import dev.cascade.jvm.Launcher;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.os.Step;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Launch;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The actor around a host's JVM. */
final class JvmProcess implements GuestJvm.Observer {
  private final Env<Object> env;
  private final JvmConfig config;
  private final Consumer<String> lines;
  private final Launcher launcher;

  private JvmProcess(Env<Object> env, JvmConfig config, Consumer<String> lines) {
    this.env = env;
    this.config = config;
    this.lines = lines;
    Launch launch =
        new Launch(
            config.main(),
            config.arguments().stream().map(this::filled).toList(),
            filled(config.properties()),
            filled(config.environment()),
            config.opens(),
            config.cores());
    ClassPath path = ClassPath.of(config.classPath().stream().map(Path::of).toList());
    this.launcher =
        new Launcher(
            env,
            launch,
            new Loaders(
                path, config.classes() == JvmConfig.Classes.SHARED, Driver.class, config.opens()),
            this);
  }

  static ProcessSpec<Object> spec(JvmConfig config, Consumer<String> lines) {
    return ProcessSpec.of(
        env -> {
          JvmProcess process = new JvmProcess(env, config, lines);
          return Behaviors.receive(
              (context, message) -> {
                process.handle(message);
                return Behaviors.same();
              },
              (context, signal) -> {
                if (signal instanceof PostStop) {
                  process.launcher.jvm().kill();
                }
                return Behaviors.same();
              });
        });
  }

  private void handle(Object message) {
    if (message instanceof Step step) {
      step.work().run();
    } else {
      env.dropped(message, "closed");
    }
  }

  private String filled(String text) {
    String host = env.host().name();
    return text.replace("{host}", host)
        .replace("{number}", host.substring(host.lastIndexOf('-') + 1));
  }

  private Map<String, String> filled(Map<String, String> texts) {
    Map<String, String> all = new TreeMap<>();
    texts.forEach((key, text) -> all.put(key, filled(text)));
    return all;
  }

  @Override
  public void printed(String line) {
    lines.accept(
        String.format(
            Locale.ROOT, "%10.6fs %s %s", env.monotonicNanos() / 1e9, env.host().name(), line));
  }

  @Override
  public void uncaught(GuestThread thread, Throwable thrown) {}

  @Override
  public void exited(int status) {}
}

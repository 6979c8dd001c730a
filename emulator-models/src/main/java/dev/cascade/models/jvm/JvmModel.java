package dev.cascade.models.jvm;

import dev.cascade.engine.check.UsersWrites;
import dev.cascade.jvm.Installation;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Model;
import dev.cascade.node.Placement;
import java.util.function.Consumer;

/** An unchanged JVM program on each host of an entry. */
public final class JvmModel implements Model<JvmConfig>, UsersWrites {
  private final Consumer<String> lines;

  public JvmModel() {
    this(line -> {});
  }

  JvmModel(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public String name() {
    return "jvm";
  }

  @Override
  public String summary() {
    return "An unchanged JVM program, with its own threads, sockets and files.";
  }

  @Override
  public Class<JvmConfig> configType() {
    return JvmConfig.class;
  }

  @Override
  public void place(Placement<JvmConfig> placement) {
    Installation.require();
    JvmConfig config = placement.config();
    placement.template(
        "host",
        HostSpec.cores(config.cores()),
        boot -> boot.start(placement.entry(), JvmProcess.spec(config, lines)));
    placement.replicas("host");
  }

  @Override
  public boolean hasCostlyRuns() {
    return true;
  }
}

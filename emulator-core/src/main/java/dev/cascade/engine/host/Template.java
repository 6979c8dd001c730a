package dev.cascade.engine.host;

import dev.cascade.node.Boot;
import dev.cascade.node.HostSpec;
import java.util.function.Consumer;

/** How the hosts of one kind boot. */
public record Template(HostSpec spec, Consumer<Boot> boot) {}

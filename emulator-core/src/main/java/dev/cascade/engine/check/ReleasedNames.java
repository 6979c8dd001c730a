package dev.cascade.engine.check;

/**
 * The names under which types enter hashes. A type that has moved keeps its released name, so that
 * stored runs and searches repeat.
 */
public final class ReleasedNames {
  private static final ClassValue<String> NAMES =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          return type.getName()
              .replace("dev.cascade.os.tcp.", "dev.cascade.models.pekko.tcp.")
              .replace("dev.cascade.os.Step", "dev.cascade.models.pekko.jvm.Step")
              .replace(
                  "dev.cascade.models.program.Supervisor$", "dev.cascade.models.jvm.JvmProcess$")
              .replace("dev.cascade.models.program.", "dev.cascade.models.jvm.");
        }
      };

  private ReleasedNames() {}

  public static String of(Class<?> type) {
    return NAMES.get(type);
  }
}

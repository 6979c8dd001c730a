package dev.cascade.models.linux;

import dev.cascade.engine.check.StoreLogin;
import dev.cascade.engine.check.StoreLogin.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the way into a store in its own settings. The variables are those of the official images,
 * and of Bitnami's.
 *
 * @param files reads a text in the container
 */
record StoreLogins(Map<String, String> variables, Function<String, Optional<String>> files) {
  private static final Pattern REQUIREPASS =
      Pattern.compile("(?mi)^\\s*requirepass\\s+([\"']?)(.*?)\\1\\s*$");

  /** Takes the arguments of a process that listens. The story's reader checks its protocol. */
  Optional<StoreLogin> at(int port, List<String> arguments) {
    Kind kind =
        switch (arguments.getFirst().replaceFirst(".*/", "")) {
          case "postgres" -> Kind.POSTGRES;
          case "mysqld", "mariadbd" ->
              port == 10 * Kind.MYSQL.port ? null : Kind.MYSQL; // its X protocol
          case "redis-server", "valkey-server" -> Kind.REDIS;
          default ->
              Stream.of(Kind.values()).filter(one -> one.port == port).findFirst().orElse(null);
        };
    return Optional.ofNullable(kind).map(one -> loginOf(one, port, arguments));
  }

  private StoreLogin loginOf(Kind kind, int port, List<String> arguments) {
    return switch (kind) {
      case POSTGRES -> {
        String ofSuperuser = value("POSTGRESQL_POSTGRES_PASSWORD", "POSTGRES_POSTGRES_PASSWORD");
        yield ofSuperuser.isEmpty()
            ? new StoreLogin(
                kind,
                port,
                value("POSTGRES_USER", "POSTGRESQL_USERNAME"),
                value("POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD"))
            : new StoreLogin(kind, port, "", ofSuperuser);
      }
      case MYSQL ->
          value("MARIADB_RANDOM_ROOT_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD").isEmpty()
              ? new StoreLogin(
                  kind, port, "", value("MARIADB_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD"))
              : new StoreLogin(
                  kind,
                  port,
                  value("MARIADB_USER", "MYSQL_USER"),
                  value("MARIADB_PASSWORD", "MYSQL_PASSWORD"));
      case REDIS -> new StoreLogin(kind, port, "", passwordOfRedis(arguments));
      case KAFKA -> new StoreLogin(kind, port, "", "");
    };
  }

  /** Returns the first that is set, itself or through a file; else an empty text. */
  private String value(String... names) {
    return Stream.of(names)
        .flatMap(
            name ->
                Optional.ofNullable(variables.get(name))
                    .filter(one -> !one.isEmpty())
                    .or(
                        () ->
                            Optional.ofNullable(variables.get(name + "_FILE"))
                                .flatMap(files)
                                .map(text -> text.replaceFirst("\n+$", "")))
                    .stream())
        .findFirst()
        .orElse("");
  }

  private String passwordOfRedis(List<String> arguments) {
    int option = arguments.lastIndexOf("--requirepass");
    if (option >= 0 && option + 1 < arguments.size()) {
      return arguments.get(option + 1);
    }
    Optional<String> settings = arguments.stream().skip(1).limit(1).findFirst().flatMap(files);
    return Stream.concat(
            settings.stream(), arguments.stream().map(one -> one.replaceFirst("^--", "")))
        .flatMap(text -> REQUIREPASS.matcher(text).results())
        .map(found -> found.group(2))
        .reduce("", (_, later) -> later);
  }
}

package dev.cascade.scenario.config;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Presets;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row of the table of stacks: what a real server, client, worker or proxy does by default. */
public record Stack(
    @JsonPropertyDescription("Name by which the key preset refers to the stack.") String name,
    @JsonPropertyDescription(
            "Earlier stack from which this one takes all keys that it omits, except recognise and switches.")
        @Nullable String like,
    @JsonPropertyDescription("Part of a system that the stack is.") Presets.Role role,
    @JsonPropertyDescription(
            "Kind of target that a client talks to: http, grpc, sql or redis. For a server, grpc if its callers use that.")
        @Nullable String speaks,
    @JsonPropertyDescription("Name of the product, in a few words.") String title,
    @JsonPropertyDescription("Version whose defaults these are.") String version,
    @JsonPropertyDescription("Repository and files, or page, where the defaults stand.")
        String source,
    @JsonPropertyDescription(
            "Settings of the server, call, worker or balancer. A value may be {sameAs: KEY}, {value: 30s, atMost: KEY}, or {value: 30s, unless: KEY}, which a file that writes that key does not get.")
        Tree settings,
    @JsonPropertyDescription("Basis of each setting that the source does not state, by its key.")
        Map<String, String> guesses,
    @JsonPropertyDescription(
            "Other values that real systems have, by the setting's key; sensitivity and audit try them.")
        Map<String, List<String>> alternatives,
    @JsonPropertyDescription(
            "Stack that applies instead if a file gives this key another value, as gunicorn changes its kind of worker with more threads, or sets this property to true.")
        Map<String, String> switches,
    @JsonPropertyDescription(
            "Usual client of a server or worker for each kind of target, which import assumes without other evidence.")
        Map<String, String> clients,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Evidence by which import recognises the stack.")
        Evidence recognise,
    @JsonPropertyDescription("Places where users override the settings, which import reads.")
        List<Place> overrides,
    @JsonPropertyDescription(
            "How its users change a setting in code, by the setting's key, for the remedies of an audit. {value}, {seconds} and {millis} stand for the new value.")
        Map<String, String> advice) {

  /** Signs of a stack. In each, {@code *} stands for any text. */
  public record Evidence(
      @JsonPropertyDescription("Words that a command has, all of them: gunicorn, or rails server.")
          List<String> commands,
      @JsonPropertyDescription("Variables that hold further arguments of the command.")
          List<String> arguments,
      @JsonPropertyDescription(
              "Names of its own mounted files; properties without a dot count only there.")
          List<String> files,
      @JsonPropertyDescription("Images of a Dockerfile's earlier stages.") List<String> builders,
      @JsonPropertyDescription(
              "Stores that a database is, or to which a client is limited: postgres, mysql.")
          List<String> products,
      @JsonPropertyDescription("Images, without their registry: php:*fpm*.") List<String> images,
      @JsonPropertyDescription("Names of instrumentation scopes in traces.") List<String> scopes,
      @JsonPropertyDescription("Names of environment variables.") List<String> variables,
      @JsonPropertyDescription("Paths of probes.") List<String> probes,
      @JsonPropertyDescription("Runtimes or languages that traces name.") List<String> runtimes,
      @JsonPropertyDescription("Classes of an Ingress.") List<String> classes) {}

  /** The names under which users set one key. */
  public record Place(
      @JsonPropertyDescription("Key of the setting, with dots: connectionPool.maxConnections.")
          String key,
      @JsonPropertyDescription("Flags of the command.") List<String> flags,
      @JsonPropertyDescription("Environment variables; the first that is set counts.")
          List<String> variables,
      @JsonPropertyDescription(
              "Keys in mounted configuration files. One with dots also counts as a variable, an argument or a -D option.")
          List<String> properties,
      @JsonPropertyDescription("Annotations of an Ingress.") List<String> annotations,
      @JsonPropertyDescription("Parameters of a connection string or URL.") List<String> parameters,
      @JsonPropertyDescription("Unit of a duration that is written as a bare number: s or ms.")
          @Nullable String unit,
      @JsonPropertyDescription("Number that is added to a count: -1 makes retries of attempts.")
          @Nullable Integer plus,
      @JsonPropertyDescription("Value that 0 or less stands for, such as none.")
          @Nullable String zero,
      @JsonPropertyDescription("Store to whose clients the place is limited.")
          @Nullable String product,
      @JsonPropertyDescription(
              "Variable that the program itself reads, so that a patch may add it.")
          @Nullable String add,
      @JsonPropertyDescription("Variable whose number is added in place of plus, if it is set.")
          @Nullable String plusVariable,
      @JsonPropertyDescription(
              "Variables that act only through a file, with its name. One does not count if that file is known and lacks it.")
          Map<String, String> readBy) {
    public Place {
      if (unit != null && !unit.matches("m?s")) {
        throw new IllegalArgumentException("The unit (%s) must be s or ms.".formatted(unit));
      }
    }

    /** The same meaning, with another number to add. */
    public Place adding(int number) {
      return of(key, unit, number, zero);
    }

    /** The meaning of a value that was found elsewhere. */
    public static Place of(String key, @Nullable String unit, int plus, @Nullable String zero) {
      return new Place(
          key,
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          unit,
          plus,
          zero,
          null,
          null,
          null,
          Collections.emptyMap());
    }
  }

  public Stack {
    if (!name.matches("[a-z0-9]+([.-][a-z0-9]+)*")) {
      throw new IllegalArgumentException(
          "The name (%s) of a stack may hold only a to z, digits and, inside, - and dots."
              .formatted(name));
    }
    if (!(settings instanceof Mapping values)) {
      throw new IllegalArgumentException("The settings must be a mapping. Maybe {threads: 8}?");
    }
    if (speaks != null && role != Presets.Role.CLIENT && role != Presets.Role.SERVER) {
      throw new IllegalArgumentException(
          "The speaks (%s) applies only to a client or server. Maybe leave it out?"
              .formatted(speaks));
    }
    for (String key : Stream.of(guesses, alternatives).flatMap(m -> m.keySet().stream()).toList()) {
      if (values.at(key) == null) {
        throw new IllegalArgumentException(
            "The assumptions or alternatives name a key (%s) that the settings lack. Maybe add it there?"
                .formatted(key));
      }
    }
  }

  /** The settings, which are a mapping. */
  public Mapping values() {
    return (Mapping) settings;
  }
}

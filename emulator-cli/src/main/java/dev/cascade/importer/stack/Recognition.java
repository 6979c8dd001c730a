package dev.cascade.importer.stack;

import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Service;
import dev.cascade.scenario.config.Stack;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Weighs the signs of stacks in one program. */
final class Recognition {
  /** The kinds of evidence, the strongest first. */
  enum Strength {
    COMMAND("command"),
    OWN_LIMIT("variable"),
    SCOPE("scope"),
    LIBRARY("library"),
    IMAGE("image"),
    VARIABLE("variable"),
    FILE("file"),
    PROBE("probe"),
    BUILDER("build stage"),
    METRIC("metric"),
    RUNTIME("runtime"),
    OTHER_CALL("scope of another call"),
    SETTING("setting");

    final String word;

    Strength(String word) {
      this.word = word;
    }
  }

  /**
   * A sign of a stack.
   *
   * @param weight decides between signs of one strength
   * @param arguments the words from the program's name on; none unless a command has it
   */
  record Sign(Stack stack, Strength strength, long weight, Origin place, Command arguments) {
    Origin origin() {
      return new Origin.Default(strength.word, place.place(), place.consumed());
    }
  }

  /** Orders signs by strength, then by weight; the earlier row of the table wins a tie. */
  static final Comparator<Sign> BEST =
      Comparator.comparing(Sign::strength).thenComparing(sign -> -sign.weight());

  /** More than the words or letters of any pattern. */
  private static final long MANY = 1000;

  private final Service service;
  private final Sources sources;

  Recognition(Service service, Sources sources) {
    this.service = service;
    this.sources = sources;
  }

  /** The best sign that the program runs a server or worker. */
  Optional<Sign> ofProgram(Stack stack) {
    Stack.Evidence signs = stack.recognise();
    String runtime = service.runtime;
    return Stream.of(
            signs.commands().stream().flatMap(pattern -> commands(stack, pattern)),
            ownLimits(stack),
            matching(
                stack,
                Strength.LIBRARY,
                List.of(stack.name()),
                service.clues.libraries,
                Clue::name),
            scopes(stack, Strength.SCOPE, service.scopes),
            matching(
                stack, Strength.IMAGE, signs.images(), images(service.clues.images), Clue::known),
            variables(stack),
            matching(stack, Strength.FILE, signs.files(), service.clues.files, Clue::name),
            matching(stack, Strength.PROBE, signs.probes(), service.clues.probes, Clue::known),
            matching(
                stack,
                Strength.BUILDER,
                signs.builders(),
                images(service.clues.builders),
                Clue::known),
            shown(stack),
            Stream.ofNullable(runtime)
                .filter(name -> Wildcard.matchesAny(signs.runtimes(), name))
                .map(
                    name ->
                        new Sign(
                            stack, Strength.RUNTIME, 0, Origin.measured("traces"), Command.NONE)),
            settings(stack))
        .flatMap(Function.identity())
        .min(BEST);
  }

  /** The best sign that the program calls a target with a client. */
  Optional<Sign> ofClient(Stack stack, String target) {
    List<String> all = service.callScopes.values().stream().flatMap(Collection::stream).toList();
    return Stream.of(
            scopes(
                stack,
                Strength.SCOPE,
                service.callScopes.containsKey(target)
                    ? service.callScopes.get(target)
                    : List.of()),
            variables(stack),
            matching(
                stack, Strength.FILE, stack.recognise().files(), service.clues.files, Clue::name),
            shown(stack),
            scopes(stack, Strength.OTHER_CALL, all),
            settings(stack))
        .flatMap(Function.identity())
        .min(BEST);
  }

  private Stream<Sign> shown(Stack stack) {
    return service.shownStacks.stream()
        .filter(stack.name()::equals)
        .map(name -> new Sign(stack, Strength.METRIC, 0, Origin.measured("metrics"), Command.NONE));
  }

  /** The sign of a stack in variables and properties, where the longest pattern says most. */
  Stream<Sign> variables(Stack stack) {
    return matching(
        stack,
        Strength.VARIABLE,
        stack.recognise().variables(),
        sources.properties.values(),
        property -> property.name().replace('.', '_').toUpperCase(Locale.ROOT));
  }

  /** A script's last command is mostly its server, and a pattern of more words says more. */
  private Stream<Sign> commands(Stack stack, String pattern) {
    List<String> words = List.of(pattern.strip().split("\\s+", -1));
    List<String> rest = words.subList(1, words.size());
    Command further = sources.furtherArguments(stack);
    Command configured = new Command(sources.ownProperties(stack)).then(further);
    for (int i = sources.commands.size() - 1; i >= 0; i--) {
      Command command = sources.commands.get(i).from(words.get(0)).orElse(null);
      if (command != null && command.then(configured).hasAll(rest)) {
        Clue program = command.words().get(0);
        Origin place =
            new Origin.Read(
                program.file(),
                program.line(),
                Stream.concat(
                        Stream.of(program),
                        command.then(configured).words().stream()
                            .filter(word -> Wildcard.matchesAny(rest, word.known())))
                    .map(word -> new Origin.Value(word.file(), word.line(), 0, word.known()))
                    .toList());
        return Stream.of(
            new Sign(stack, Strength.COMMAND, i * MANY + words.size(), place, command));
      }
    }
    return rest.isEmpty() || !configured.hasAll(rest)
        ? Stream.empty()
        : Stream.of(
            new Sign(
                stack, Strength.OWN_LIMIT, MANY, configured.words().get(0).origin(), Command.NONE));
  }

  private static Stream<Sign> scopes(Stack stack, Strength strength, Collection<String> scopes) {
    return scopes.stream()
        .filter(scope -> Wildcard.matchesAny(stack.recognise().scopes(), scope))
        .map(scope -> new Sign(stack, strength, 0, Origin.measured("traces"), Command.NONE));
  }

  /** A limit under a variable that is also a sign of the stack. A framework shows less. */
  private Stream<Sign> ownLimits(Stack stack) {
    return stack.overrides().stream()
        .flatMap(place -> sources.variables(place.variables()))
        .filter(clue -> Wildcard.matchesAny(stack.recognise().variables(), clue.name()))
        .map(clue -> new Sign(stack, Strength.OWN_LIMIT, 0, clue.origin(), Command.NONE));
  }

  /** A limit that is set under one of the stack's own names. */
  private Stream<Sign> settings(Stack stack) {
    return stack.overrides().stream()
        .flatMap(
            place ->
                Stream.concat(
                    sources.variables(place.variables()),
                    sources.properties(place.properties(), stack, Command.NONE)))
        .map(clue -> new Sign(stack, Strength.SETTING, 0, clue.origin(), Command.NONE));
  }

  private static Stream<Sign> matching(
      Stack stack,
      Strength strength,
      List<String> patterns,
      Collection<Clue> clues,
      Function<Clue, String> text) {
    return patterns.stream()
        .flatMap(
            pattern ->
                clues.stream()
                    .filter(clue -> Wildcard.matches(pattern, text.apply(clue)))
                    .map(
                        clue ->
                            new Sign(
                                stack, strength, pattern.length(), clue.origin(), Command.NONE)));
  }

  /** Each image with and without its registry, and without its digest. */
  private static List<Clue> images(List<Clue> images) {
    return images.stream()
        .flatMap(
            image -> {
              String name = image.known().split("@", 2)[0];
              return Stream.of(name, name.replaceFirst("^([^/]*[.:][^/]*/)?((.*/)?library/)?", ""))
                  .map(form -> image.part("", form, 0));
            })
        .toList();
  }
}

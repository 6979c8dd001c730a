package dev.cascade.importer.stack;

import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.stack.Recognition.Sign;
import dev.cascade.importer.stack.Recognition.Strength;
import dev.cascade.node.Presets;
import dev.cascade.node.Presets.Role;
import dev.cascade.scenario.config.Stack;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the stacks of one program, and the limits that its files give them. */
public final class StackReader {
  /**
   * The callee of some calls.
   *
   * @param kind what its clients speak: http, grpc, sql, or the product of another store
   * @param names beginnings of the variables that may set these calls
   */
  public record Target(String name, String kind, @Nullable String product, List<String> names) {}

  /**
   * The client of some calls.
   *
   * @param found null if nothing reveals it
   */
  public record Client(@Nullable Found found, Keys stated) {}

  private static final Pattern MAX_HEAP = Pattern.compile("-Xmx([0-9]{1,7})([mMgG])");

  /** Variables that the JVM reads first, then those that start scripts put on its command line. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "JAVA_TOOL_OPTIONS",
          "JDK_JAVA_OPTIONS",
          "JAVA_OPTS",
          "JAVA_OPTIONS",
          "JVM_OPTS",
          "CATALINA_OPTS",
          "ES_JAVA_OPTS",
          "OPENSEARCH_JAVA_OPTS",
          "KAFKA_HEAP_OPTS");

  private final StackTable table;
  private final Service service;
  private final List<Draft.Note> notes;
  private final Sources sources;
  private final Recognition recognition;

  /** Prepares to read a service; values that cannot be used get one of these notes. */
  public StackReader(StackTable table, Service service, List<Draft.Note> notes) {
    this.table = table;
    this.service = service;
    this.notes = notes;
    this.sources = new Sources(service);
    this.recognition = new Recognition(service, sources);
  }

  /** The server or worker with the strongest evidence. */
  public Optional<Found> program() {
    List<String> stated = service.clues.statedStacks;
    return programSigns()
        .filter(sign -> stated.isEmpty() || stated.contains(sign.stack().name()))
        .min(Recognition.BEST)
        .map(sign -> program(sign.stack(), sign.origin()));
  }

  /**
   * The servers and workers that have a sign so far; none unless one is named and given a limit.
   */
  public List<String> statedPrograms() {
    boolean isStated =
        programSigns()
            .filter(sign -> sign.strength() != Strength.SETTING)
            .anyMatch(sign -> !program(sign.stack(), sign.origin()).stated().all().isEmpty());
    return isStated ? programSigns().map(sign -> sign.stack().name()).toList() : List.of();
  }

  private Stream<Recognition.Sign> programSigns() {
    return table.of(Role.SERVER, Role.WORKER).stream()
        .flatMap(stack -> recognition.ofProgram(stack).stream());
  }

  /** Whether its command starts a worker of the table. */
  public boolean startsWorker() {
    return table.of(Role.WORKER).stream()
        .flatMap(stack -> recognition.ofProgram(stack).stream())
        .anyMatch(sign -> sign.strength() == Strength.COMMAND);
  }

  /** Whether a command starts the stack; for one without commands, its runtime, such as java. */
  public boolean hasStartCommand(Stack stack) {
    Stack.Evidence signs = stack.recognise();
    // A variant such as gunicorn's gthread may come from a file, so wildcards need no match.
    return (signs.commands().isEmpty() ? signs.runtimes() : signs.commands())
        .stream()
            .map(pattern -> List.of(pattern.strip().split("\\s++", -1)))
            .anyMatch(
                words ->
                    sources.commands.stream()
                        .flatMap(one -> one.from(words.get(0)).stream())
                        .anyMatch(
                            one ->
                                one.hasAll(
                                    words.stream()
                                        .skip(1)
                                        .limit(1)
                                        .filter(word -> !word.contains("*"))
                                        .toList())));
  }

  /**
   * The size of its JVM's heap, if -Xmx gives one. A later flag wins, and a command's comes last.
   */
  public Keys heap() {
    Keys keys = new Keys();
    Stream.concat(sources.variables(JVM_OPTIONS).map(Command::of), sources.commands.stream())
        .flatMap(command -> command.words().stream())
        .forEach(
            word -> {
              Matcher size = MAX_HEAP.matcher(word.known());
              long mebi =
                  size.matches()
                      ? Long.parseLong(size.group(1)) << (size.group(2).matches("[gG]") ? 10 : 0)
                      : 0;
              if (mebi >= 16 && mebi <= 1 << 20) { // what the model accepts
                keys.put(
                    "memory.heap.size", mebi + "Mi", word.part("-Xmx", word.text(), 0).origin());
              }
            });
    return keys;
  }

  /** The arguments, variables and keys of mounted files whose names fit a pattern. */
  public List<Clue> properties(String pattern) {
    String relaxed = Sources.relaxed(pattern);
    return sources.properties.entrySet().stream()
        .filter(property -> Wildcard.matches(relaxed, property.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** A server or worker that is known by other evidence. */
  public Found program(Stack stack, Origin origin) {
    // A stack takes its flags from after its name, also where a related row has that name.
    Command command =
        stack.recognise().commands().stream()
            .map(pattern -> pattern.strip().split("\\s", 2)[0])
            .flatMap(name -> sources.commands.stream().flatMap(one -> one.from(name).stream()))
            .reduce((earlier, later) -> later)
            .orElseGet(this::longFlags);
    Command arguments = sources.furtherArguments(stack).then(command);
    Found first =
        new Found(stack, origin, read(stack, arguments, new ArrayList<>()))
            .with(service.statedSlots);
    Stack chosen =
        stack.switches().entrySet().stream()
            .filter(
                rule ->
                    isChanged(first, rule.getKey())
                        || sources
                            .property(rule.getKey())
                            .filter(one -> one.known().equalsIgnoreCase("true"))
                            .isPresent())
            .flatMap(rule -> table.find(rule.getValue()).stream())
            .findFirst()
            .orElse(stack);
    return new Found(chosen, origin, read(chosen, arguments, notes)).with(service.statedSlots);
  }

  private static boolean isChanged(Found found, String key) {
    Keys.Setting setting = found.stated().get(key);
    return setting != null && !setting.value().toString().equals(found.usual(key));
  }

  /** The arguments that an image's entry point passes on. A short flag could be any program's. */
  private Command longFlags() {
    List<Clue> words =
        sources.commands.isEmpty()
            ? List.of()
            : sources.commands.get(sources.commands.size() - 1).words();
    return new Command(
        words.stream().filter(word -> !word.known().matches("-[A-Za-z].*")).toList());
  }

  /** The row of the service's product, if it is a database or a pooler. */
  public Optional<Found> database() {
    Command arguments = sources.commands.stream().reduce(Command.NONE, Command::then);
    Origin origin =
        service.clues.images.isEmpty()
            ? Origin.byDefault("product")
            : new Origin.Default("image", service.clues.images.get(0).place());
    return databaseRow(table, service.product())
        .map(
            stack ->
                new Found(
                    stack,
                    origin,
                    read(stack, sources.furtherArguments(stack).then(arguments), notes)));
  }

  private static Optional<Stack> databaseRow(StackTable table, @Nullable String product) {
    return table.of(Role.DATABASE, Role.POOLER).stream()
        .filter(stack -> product != null && stack.recognise().products().contains(product))
        .findFirst();
  }

  /** Returns the protocol of a store's clients; SQL for a database of an unknown product. */
  public static String kindOfStore(StackTable table, @Nullable String product, boolean isDatabase) {
    if (product == null) {
      return isDatabase ? "sql" : "";
    }
    return databaseRow(table, product).isPresent() ? "sql" : product;
  }

  private Keys read(Stack stack, Command arguments, List<Draft.Note> ownNotes) {
    Stated stated = new Stated(table, stack.role(), stack, Shown.name(service.name), ownNotes);
    for (Stack.Place place : stack.overrides()) {
      stated.take(
          place,
          all(
              arguments.valueOf(place.flags()).stream(),
              sources.properties(place.properties(), stack, arguments),
              sources.variables(place)));
    }
    return stated.keys;
  }

  /** A negative number lifts the limit, as SQLAlchemy's max_overflow of -1 does. */
  private Stack.Place withAddend(Stack.Place place) {
    return sources
        .variables(Stream.ofNullable(place.plusVariable()).toList())
        .flatMap(clue -> Amount.parse(clue.known()).stream())
        .findFirst()
        .map(amount -> place.adding(amount.value() < 0 ? Presets.NO_LIMIT : (int) amount.value()))
        .orElse(place);
  }

  private static List<Clue> all(Stream<Clue> first, Stream<Clue> second, Stream<Clue> third) {
    return Stream.of(first, second, third).flatMap(Function.identity()).toList();
  }

  /** Whether the scopes of the calls to a target are those of a client of this kind. */
  public boolean speaks(String kind, String target) {
    return table.of(Role.CLIENT).stream()
        .filter(stack -> kind.equals(stack.speaks()))
        .flatMap(stack -> recognition.ofClient(stack, target).stream())
        .anyMatch(sign -> sign.strength() == Strength.SCOPE);
  }

  /** The client of the calls to a target; without a sign, the usual one of the program. */
  public Client client(Target target, @Nullable Found program) {
    Optional<Sign> sign = clientSign(target);
    Optional<Stack> usual =
        Optional.ofNullable(program)
            .map(found -> found.stack().clients().get(target.kind()))
            .flatMap(table::find)
            .filter(stack -> stack.role() == Role.CLIENT && serves(stack, target));
    Stack stack;
    Origin origin;
    if (program != null
        && usual.isPresent()
        && sign.filter(one -> one.strength() != Strength.SETTING).isEmpty()) {
      stack = usual.get();
      origin = new Origin.Default("usual for " + program.stack().name(), program.origin().place());
    } else {
      stack = sign.map(Sign::stack).orElse(null);
      origin = sign.map(Sign::origin).orElse(Origin.byDefault(""));
    }
    Shown owner =
        Shown.of("the calls from %s to %s", Shown.name(service.name), Shown.name(target.name()));
    Stated stated = new Stated(table, Role.CLIENT, stack, owner, notes);
    List<String> foreign =
        table.of(Role.DATABASE).stream()
            .flatMap(database -> database.overrides().stream())
            .flatMap(place -> place.variables().stream())
            .toList();
    OwnVariables.read(sources, target.name(), target.names(), foreign, stated, notes);
    if (stack == null) {
      return new Client(null, stated.keys);
    }
    for (Stack.Place place : stack.overrides()) {
      if (place.product() == null || place.product().equals(target.product())) {
        stated.take(
            withAddend(place),
            all(
                sources.parameters(place.parameters(), target.name()),
                sources.properties(place.properties(), stack, Command.NONE),
                sources.variables(place)));
      }
    }
    return new Client(new Found(stack, origin, stated.keys), stated.keys);
  }

  /** A row that builds on the best one, as Feign does on its transport, says more than that one. */
  private Optional<Sign> clientSign(Target target) {
    List<Stack> rows =
        table.of(Role.CLIENT).stream()
            .filter(stack -> target.kind().equals(stack.speaks()) && serves(stack, target))
            .toList();
    return rows.stream()
        .flatMap(stack -> recognition.ofClient(stack, target.name()).stream())
        .min(Recognition.BEST)
        .map(
            best ->
                rows.stream()
                    .filter(stack -> best.stack().name().equals(stack.like()))
                    .flatMap(recognition::variables)
                    .findFirst()
                    .orElse(best));
  }

  private static boolean serves(Stack client, Target target) {
    List<String> products = client.recognise().products();
    return products.isEmpty() || target.product() == null || products.contains(target.product());
  }

  /** The limits that the annotations of an Ingress give a proxy. */
  public static Keys annotated(
      StackTable table,
      Stack proxy,
      Shown owner,
      Map<String, Clue> annotations,
      List<Draft.Note> notes) {
    Stated stated = new Stated(table, Role.PROXY, proxy, owner, notes);
    for (Stack.Place place : proxy.overrides()) {
      stated.take(
          place,
          place.annotations().stream()
              .flatMap(key -> Stream.ofNullable(annotations.get(key)))
              .toList());
    }
    return stated.keys;
  }
}

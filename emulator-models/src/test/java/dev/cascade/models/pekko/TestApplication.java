package dev.cascade.models.pekko;

import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * An application whose code stands in its test. Nodes get that code as a serialized argument, so it
 * can capture values, but no test instance. They report by {@link #note}.
 */
public final class TestApplication {
  private static final String MARK = " note: ";

  /** Each node has this field to itself. */
  private static List<Driver> ownDrivers = List.of();

  public interface Guardian extends Supplier<Behavior<?>>, Serializable {}

  public interface Setup extends Consumer<ActorContext<Void>>, Serializable {}

  public interface Driver extends Consumer<PekkoNode>, Serializable {}

  public interface Question extends Function<PekkoNode, CompletionStage<?>>, Serializable {}

  private record Code(String settings, Guardian guardian, List<Driver> drivers)
      implements Serializable {}

  private final int count;
  private final Code code;
  private final List<String> notes = new ArrayList<>();

  /** The settings are added to {@link TestCluster#config}. */
  public TestApplication(int count, String settings, Guardian guardian) {
    this.count = count;
    this.code = new Code(settings, guardian, new ArrayList<>());
  }

  /** Returns one whose guardian only does this. */
  public static TestApplication of(int count, String settings, Setup setup) {
    return new TestApplication(
        count,
        settings,
        () ->
            Behaviors.<Void>setup(
                context -> {
                  setup.accept(context);
                  return Behaviors.empty();
                }));
  }

  /** Returns one node without remoting. */
  public static TestApplication local(Setup setup) {
    return of(1, "pekko.actor.provider = local", setup);
  }

  public TestApplication onStart(Driver driver) {
    code.drivers().add(driver);
    return this;
  }

  /** Runs code at a second of the run, if the node with this number is up then. */
  public TestApplication at(double second, int number, Driver driver) {
    return onStart(
        node -> {
          Duration delay = Duration.ofMillis(Math.round(second * 1000)).minus(node.now());
          if (node.number() == number && !delay.isNegative()) {
            node.after(delay, () -> driver.accept(node));
          }
        });
  }

  /** The same, and notes the answer or the type of its failure. */
  public TestApplication ask(double second, int number, Question question) {
    return at(
        second,
        number,
        node ->
            question
                .apply(node)
                .whenComplete(
                    (answer, failure) -> note(failure == null ? answer : typeOf(failure))));
  }

  private static String typeOf(Throwable failure) {
    return failure.getCause() == null
        ? failure.getClass().getSimpleName()
        : typeOf(failure.getCause());
  }

  public static void note(Object what) {
    System.out.println(MARK + what);
  }

  /** The notes of all its nodes and runs, in their order. */
  public List<String> notes() {
    return notes;
  }

  /** Returns the nodes {@code node-1} and on. */
  public PekkoNodes nodes() {
    return nodes("node");
  }

  public PekkoNodes nodes(String name) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(code);
    } catch (IOException capturesTooMuch) {
      throw new UncheckedIOException(capturesTooMuch);
    }
    return PekkoNodes.of(
            JvmProgram.of(name, count)
                .main(
                    TestApplication.class, Base64.getEncoder().encodeToString(bytes.toByteArray()))
                .classes(JvmConfig.Classes.SHARED)
                .logging(
                    line -> {
                      if (line.contains(MARK)) {
                        notes.add(line.split(MARK, 2)[1]);
                      }
                    }))
        .onStart(TestApplication.class);
  }

  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    byte[] bytes = Base64.getDecoder().decode(arguments[0]);
    Code code = (Code) new ObjectInputStream(new ByteArrayInputStream(bytes)).readObject();
    ownDrivers = code.drivers();
    ActorSystem.create(
        code.guardian().get(), PekkoNode.current().cluster(), TestCluster.config(code.settings()));
  }

  public static void drive(PekkoNode node) {
    ownDrivers.forEach(driver -> driver.accept(node));
  }
}

package dev.cascade.models.pekko;

import dev.cascade.models.pekko.adapter.Node;
import dev.cascade.models.pekko.link.ProgramLink;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/** Starts a node, which loads it anew: the application, and then the drivers. */
final class NodeMain {
  /** The time for the guardian's set-up and the rest of main, before drivers begin; a guess. */
  private static final long SETTLING_NANOS = 100_000_000;

  private final ProgramLink link = ProgramLink.current();
  private int threads;
  private boolean isThreadStarting;
  private boolean hasSettled;

  private NodeMain() {}

  public static void main(String[] arguments) throws Throwable {
    new NodeMain().run(arguments);
  }

  private void run(String[] arguments) throws Throwable {
    Node.begin(link, () -> link.after(SETTLING_NANOS, this::startDrivers));
    startThread();
    String guardian = link.start().guardian();
    try {
      if (guardian == null) {
        find(link.mainClass() + ".main", String[].class).invoke(arguments);
      } else {
        ActorSystem.create((Behavior<?>) find(guardian).invoke(), link.spec().cluster());
      }
    } catch (Exception | LinkageError thrown) {
      if (!hasSettled) { // after a restart it may follow from a fault
        throw link.start().isFirst() ? link.fail("The main thread", thrown) : thrown;
      }
      link.reportAssertion(thrown);
      link.events().logged("ERROR", "main", "The main thread has failed.", thrown);
    }
  }

  private void startDrivers() {
    hasSettled = true;
    for (String driver : link.start().drivers()) {
      link.tasks()
          .hold(
              () -> {
                try {
                  find(driver, PekkoNode.class).invoke(PekkoNode.current());
                } catch (Throwable thrown) {
                  throw link.fail("The driver", thrown);
                }
              });
    }
  }

  private MethodHandle find(String name, Class<?>... parameters) {
    int dot = name.lastIndexOf('.');
    try {
      Method method =
          Class.forName(name.substring(0, dot)).getMethod(name.substring(dot + 1), parameters);
      if (!Modifier.isStatic(method.getModifiers())) {
        throw new NoSuchMethodException(method.toString());
      }
      method.setAccessible(true); // its class need not be public
      return MethodHandles.lookup().unreflect(method).asFixedArity();
    } catch (ReflectiveOperationException missing) {
      throw link.refuse(
          "The application lacks a public static method (%s). Maybe it is misspelt?"
              .formatted(missing.getMessage()));
    }
  }

  private void startThread() {
    isThreadStarting = true;
    Thread thread = new Thread(this::serve, "cascade-driver-" + ++threads);
    thread.setDaemon(true);
    thread.start();
  }

  /** A task may wait, so another thread stands by. */
  private void serve() {
    isThreadStarting = false;
    while (true) {
      Runnable task = link.tasks().take();
      if (link.tasks().lackThread() && !isThreadStarting) {
        startThread();
      }
      try {
        task.run();
      } catch (Throwable thrown) {
        throw link.fail("The driver", thrown);
      }
      Thread.interrupted();
    }
  }
}

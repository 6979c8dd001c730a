package dev.cascade.cli.story;

import dev.cascade.random.DurationText;
import dev.cascade.testkit.Story;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Tells a script's story, as a test's method does. It runs inside the emulation, and takes its
 * verbs from story.sh on the host of the script.
 */
final class Director {
  private static final int PORT = 7;

  private boolean isUnsettled;

  /** The call that runs a request. For the later one, that is the script's end. */
  private @Nullable Caller runner;

  /** One call of story.sh. */
  private static final class Caller implements Closeable {
    private final Socket socket;
    private final BufferedReader in;
    private final List<String> words;

    Caller(ServerSocket server) throws IOException {
      socket = server.accept();
      in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      words = next();
    }

    private List<String> next() throws IOException {
      return List.of(Objects.requireNonNullElse(in.readLine(), "").split(" ", -1));
    }

    void say(String line) throws IOException {
      socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Lets it run its command. */
    void request() throws IOException {
      say("run");
      List<String> end = next();
      if (!end.getFirst().equals("0")) {
        throw new CommandFailure("The command ends with the status " + endOf(end));
      }
    }

    String word(int index) {
      if (index >= words.size()) {
        throw new IllegalArgumentException("%s needs a further word.".formatted(words.getFirst()));
      }
      return words.get(index);
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  @SuppressWarnings("OverrideThrowableToString") // its class would tell a script's author nothing
  private static final class CommandFailure extends IOException {
    private static final long serialVersionUID = 1;

    CommandFailure(String message) {
      super(message);
    }

    @Override
    public String toString() {
      return "an error. " + getMessage();
    }
  }

  /** Takes a status, and the words of a last line on stderr. */
  private static String endOf(List<String> end) {
    String line = String.join(" ", end.subList(1, end.size())).strip();
    return end.getFirst() + (line.isEmpty() ? "." : ": " + line);
  }

  void tell(Story story) throws IOException {
    new Thread(Director::stay, "keeper").start();
    try (ServerSocket server = new ServerSocket(PORT)) {
      Caller caller = new Caller(server);
      for (; !caller.word(0).matches("end|mistake"); caller = new Caller(server)) {
        try {
          caller.say(obey(caller, story, server) ? "yes" : "no");
        } catch (IllegalArgumentException wrong) {
          caller.say("mistake " + wrong.getMessage());
        }
        caller.close();
      }
      end(caller, story);
    }
  }

  /** A program that has had a port is a server, whose exit would get a warning. */
  private static void stay() {
    while (!Thread.interrupted()) {
      LockSupport.park();
    }
  }

  private boolean obey(Caller caller, Story story, ServerSocket server) throws IOException {
    String verb = caller.word(0);
    runner = caller;
    isUnsettled =
        verb.matches("attempt|refusal|at-once") || (isUnsettled && !verb.equals("settle"));
    switch (verb) {
      case "attempt" -> {
        return story.attempt(this::request);
      }
      case "refusal" -> {
        return story.attemptExpectingRefusal(this::request);
      }
      case "at-once" -> {
        try (Caller second = new Caller(server)) {
          Story.Outcomes both = story.attemptAtOnce(this::request, second::request);
          second.say(both.second() ? "yes" : "no");
          return both.first();
        }
      }
      case "settle" -> {
        if (caller.words.size() == 1) {
          story.settle();
        } else {
          story.settle(DurationText.parse(caller.word(1)));
        }
      }
      case "later" -> story.later(this::request);
      case "kill" -> story.kill(caller.word(1));
      case "pause" -> story.pause(caller.word(1), DurationText.parse(caller.word(2)));
      case "partition" -> story.partition(caller.word(1), caller.word(2));
      case "heal" -> story.heal();
      default -> {} // the script begins
    }
    return true;
  }

  private void request() throws IOException {
    Objects.requireNonNull(runner).request();
  }

  /** A script without a check need not settle. One that breaks off has failed all the same. */
  private void end(Caller script, Story story) {
    List<String> end = script.words.subList(1, script.words.size());
    if (script.word(0).equals("mistake")) {
      throw new IllegalStateException(String.join(" ", end));
    }
    runner = script;
    if (isUnsettled) {
      story.settle();
    }
    if (!end.getFirst().equals("0")) {
      String hint =
          isUnsettled
              ? " It has not settled. Maybe a failed attempt ends it, and needs an if or || true?"
              : "";
      AssertionError failed =
          new AssertionError("The script ends with the status " + endOf(end) + hint);
      failed.setStackTrace(new StackTraceElement[0]);
      throw failed;
    }
  }
}

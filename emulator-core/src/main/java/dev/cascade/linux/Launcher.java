package dev.cascade.linux;

import dev.cascade.linux.file.Accounts;
import dev.cascade.linux.file.Disk;
import dev.cascade.linux.file.Output;
import dev.cascade.linux.kernel.Command;
import dev.cascade.linux.kernel.Credentials;
import dev.cascade.linux.kernel.GuestProcess;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.memory.Binaries;
import dev.cascade.os.Errno;
import dev.cascade.os.fs.Inode;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Starts a command from outside, with no input, as a container's runtime does. */
record Launcher(Machine machine, Disk disk, Binaries binaries) {
  /** The status with which a shell reports a command that it cannot start. */
  private static final int NOT_STARTED = 127;

  /** Its output goes to the log. */
  void start(Command command) {
    Task task =
        begin(
            line -> machine.host.printed(line, false),
            line -> machine.host.printed(line, true),
            command);
    try {
      run(task, command);
    } catch (Errno.Failure | UnsupportedCall | UncheckedIOException failure) {
      throw Machine.refusal(
          "The program (%s) cannot start: %s. Maybe it is not %s?"
              .formatted(
                  command.arguments().getFirst(),
                  failure.getMessage(),
                  command.image() == null ? "installed" : "in the image, or not for x86-64"));
    }
  }

  /** Starts a health check, a probe or a hook. One that cannot start only fails. */
  GuestProcess startCheck(Command command, Consumer<String> lines, IntConsumer onEnd) {
    Task task = begin(lines, lines, command);
    task.process.onEnd = onEnd;
    try {
      run(task, command);
    } catch (Errno.Failure | UnsupportedCall | UncheckedIOException failure) {
      lines.accept(command.arguments().getFirst() + ": " + failure.getMessage());
      machine.processes.end(task.process, NOT_STARTED << Byte.SIZE);
    }
    return task.process;
  }

  private Task begin(Consumer<String> output, Consumer<String> errors, Command command) {
    Task task = machine.processes.begin(disk.tree.find("/"));
    Command.InImage image = command.image();
    if (image == null) {
      task.credentials = Credentials.ofOnlyUser(machine.host.volume().groups());
    } else {
      task.credentials = Credentials.inContainer(0, 0, List.of());
    }
    String folder = image == null ? Command.HOME : image.folder();
    task.process.folder =
        disk.find(folder)
            .filter(one -> one.kind == Inode.Kind.FOLDER)
            .orElseThrow(
                () -> Machine.refusal("The working folder (%s) is gone.".formatted(folder)));
    task.process.folderPath = task.process.folder.path();
    if (image != null) {
      task.credentials = Accounts.of(image, disk).credentials();
    }
    task.process.descriptors.add(disk.open(task, "/dev/null", 0, 0), 0);
    task.process.descriptors.add(new Output(machine, output), 0);
    task.process.descriptors.add(new Output(machine, errors), 0);
    return task;
  }

  private void run(Task task, Command command) {
    Command.InImage image = command.image();
    Map<String, String> variables = new TreeMap<>();
    variables.put("HOME", image == null ? Command.HOME : Accounts.of(image, disk).home());
    variables.put("PATH", "/usr/bin:/bin");
    variables.putAll(command.environment());
    binaries.start(
        task,
        locate(task, command.arguments().getFirst(), variables.getOrDefault("PATH", "")),
        command.arguments(),
        variables.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList());
  }

  private String locate(Task task, String program, String folders) {
    return program.contains("/")
        ? program
        : Stream.of(folders.split(":"))
            .map(folder -> (folder.isEmpty() ? "." : folder) + "/" + program)
            .filter(
                path ->
                    disk.find(disk.absolute(task, Disk.CURRENT_FOLDER, path))
                        .filter(one -> one.kind == Inode.Kind.FILE)
                        .filter(one -> (one.attributes().mode() & 0111) != 0)
                        .isPresent())
            .findFirst()
            .orElseThrow(Errno.ENOENT::failure);
  }
}

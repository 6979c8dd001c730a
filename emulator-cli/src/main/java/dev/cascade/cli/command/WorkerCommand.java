package dev.cascade.cli.command;

import dev.cascade.cli.process.ChildJvm;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Interrupts;
import dev.cascade.run.remote.EmulationWorker;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** A JVM that {@code --jvms} has started. */
@Command(name = ChildJvm.WORKER, hidden = true, description = "Part of --jvms.")
public final class WorkerCommand implements Callable<Integer> {
  @Override
  public Integer call() throws InterruptedException {
    // A terminal sends Ctrl-C to the whole process group; the parent process handles it.
    Interrupts.ignoreFirstCtrlC();
    EmulationWorker.main(new String[0]);
    return ExitCode.AS_EXPECTED.code;
  }
}

package dev.cascade.models.machine;

/** Services that a launcher, such as systemd or docker, provides to a program. */
public interface Exec {
  /** Returns the program's files; the launcher determines their lifetime. */
  Storage storage();

  /**
   * Writes a line to standard output. If that pipe is broken, the line is lost, and some programs
   * are killed by SIGPIPE in this turn.
   */
  void log(String line);

  /** Ends the program in this turn and reports the exit code to its launcher; 0 is success. */
  void exit(int code);
}

package dev.cascade.models.docker;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * A container's record on its daemon's disk.
 *
 * @param name name, unique within the daemon
 * @param image the image that it runs
 * @param volume whether its files are in a volume
 * @param autoRemove whether the daemon removes it when it has ended
 * @param life incarnation number, which distinguishes containers of the same name
 * @param state lifecycle state
 * @param code exit status; valid only after exit
 */
@RecordBuilder
record Container(
    String name,
    String image,
    boolean volume,
    boolean autoRemove,
    long life,
    State state,
    int code) {
  /** Lifecycle state of a container. */
  enum State {
    CREATED,
    RUNNING,
    EXITED
  }

  static Container created(DockerCall.Create create, long life) {
    return new Container(
        create.name(),
        create.image(),
        create.volume(),
        create.autoRemove(),
        life,
        State.CREATED,
        0);
  }

  Container running() {
    return ContainerCopy.of(this).state(State.RUNNING).code(0).build();
  }

  Container exited(int newCode) {
    return ContainerCopy.of(this).state(State.EXITED).code(newCode).build();
  }

  boolean isRunning() {
    return state == State.RUNNING;
  }

  /** Serializes the container for the disk. */
  String text() {
    return String.join(
        " ",
        image,
        Boolean.toString(volume),
        Boolean.toString(autoRemove),
        Long.toString(life),
        state.name(),
        Integer.toString(code));
  }

  /** Parses a serialized container. */
  static Container parse(String name, String text) {
    String[] words = text.split(" ", -1);
    return new Container(
        name,
        words[0],
        Boolean.parseBoolean(words[1]),
        Boolean.parseBoolean(words[2]),
        Long.parseLong(words[3]),
        State.valueOf(words[4]),
        Integer.parseInt(words[5]));
  }
}

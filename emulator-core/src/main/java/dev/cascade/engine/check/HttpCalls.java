package dev.cascade.engine.check;

/**
 * Hears of the HTTP/1.x calls that a process makes, inside its reads and writes. A connection is
 * only good for {@code equals}.
 */
public interface HttpCalls {
  HttpCalls IGNORED =
      new HttpCalls() {
        @Override
        public void requested(Object connection) {}

        @Override
        public void answered(Object connection, int status) {}
      };

  /** The process begins to write a request. */
  void requested(Object connection);

  /** The process has read the head of a final response. */
  void answered(Object connection, int status);
}

package dev.cascade.node;

import org.jspecify.annotations.Nullable;

/** Charges a program's {@link MemoryUse} to its container as requests come and go. */
public final class MemoryAccount {
  private final Env<?> env;
  private final long perRequestBytes;
  private final long leakPerRequestBytes;
  private int inFlight;
  private long takenBytes; // without the base and the steady leak

  private MemoryAccount(Env<?> env, long perRequestBytes, long leakPerRequestBytes) {
    this.env = env;
    this.perRequestBytes = perRequestBytes;
    this.leakPerRequestBytes = leakPerRequestBytes;
  }

  /**
   * Takes the base and starts the steady leak; call it once, when the program starts.
   *
   * @param use null for a program whose memory is not emulated
   */
  public static MemoryAccount open(Env<?> env, @Nullable MemoryUse use) {
    if (use == null) {
      return new MemoryAccount(env, 0, 0);
    }
    env.memory().take(use.base().bytes());
    if (use.leakPerMinute().bytes() > 0) {
      env.memory().leak(use.leakPerMinute().bytes() / 60.0);
    }
    return new MemoryAccount(env, use.perRequest().bytes(), use.leakPerRequest().bytes());
  }

  /** Returns an account for one process of the program, whose memory can be freed as a whole. */
  public MemoryAccount part() {
    return new MemoryAccount(env, perRequestBytes, leakPerRequestBytes);
  }

  /** Frees all that was taken through this account, as its process has ended. */
  public void freeAll() {
    change(-takenBytes);
  }

  /** Sets the number of requests that are queued or in progress. */
  public void inFlight(int requests) {
    long more = (long) requests - inFlight;
    inFlight = requests;
    change(more * perRequestBytes);
  }

  /** Takes the memory of one request beside those that {@link #inFlight} counts. */
  public void opened() {
    change(perRequestBytes);
  }

  /** Frees what {@link #opened} took. */
  public void closed() {
    change(-perRequestBytes);
  }

  /** Leaks the part of one request that was served. */
  public void served() {
    change(leakPerRequestBytes);
  }

  /** Takes bytes, or frees them if the number is negative. */
  public void change(long bytes) {
    takenBytes += bytes;
    if (bytes > 0) {
      env.memory().take(bytes);
    } else if (bytes < 0) {
      env.memory().release(-bytes);
    }
  }
}

package dev.cascade.engine.check;

/**
 * How far a run, or a search, has exercised one thing that its verdict rests on.
 *
 * @param owner the invariant, or the entry, that the subject belongs to; else empty
 * @param asked how often it was wanted
 * @param met how often it happened
 */
public record Usage(Topic topic, String owner, String subject, long asked, long met) {

  /** The owner of doubts about times and threads from outside the run. */
  public static final String EMULATED_TIME = "emulated time";

  /** The kinds of subject. */
  public enum Topic {
    /** A kind of fault, and the messages, syncs or readings of a clock that it met. */
    FAULT,
    /** The sends, writes and syncs of all processes. */
    EFFECTS,
    /** A type of state that an invariant reads, and whether one was published. */
    STATE,
    /** An invariant, and whether it was ever false. */
    LAPSE,
    /** An {@code eventually}, and whether it ended up true only for instants. */
    INSTANTS,
    /** An {@code eventually}, and whether it ended up true nearly all the time. */
    LASTING,
    /** A kind of operation, and its successes. */
    OPERATION,
    /** A kind of operation, and the refusals that may be right. */
    REFUSAL,
    /** A timer. Its figures are the longest delay that was set, and that passed, in nanoseconds. */
    TIMER,
    /** An address that got messages, and whether a process ever had it. */
    ADDRESS,
    /** A replayed fault that made more hosts fail than {@code atOnce} allows. */
    EXCESS,
    /** A sentence on something in this run that may be intended, or a defect. */
    DOUBT,
    /** The place at which a plain process first read a clock of the JDK. */
    CLOCK,
    /** A name that a process gave to {@code env.allow}. */
    ALLOWED,
    /** A {@link CostUse.Need}, which its owner names. The subject is the error, if it is unmet. */
    COST,
    /** The label of a kind of {@link Mishap}, and their number. The subject describes the first. */
    MISHAP
  }

  /** Something that was wanted once. */
  public static Usage of(Topic topic, String owner, String subject, boolean isMet) {
    return new Usage(topic, owner, subject, 1, isMet ? 1 : 0);
  }

  /** A doubt about a check. */
  public static Usage doubt(String check, String sentence) {
    return of(Topic.DOUBT, check, sentence, false);
  }
}

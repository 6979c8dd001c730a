package dev.cascade.scenario;

/**
 * The link between two places. A place is an entry of the topology, a host, {@code zone:a} or
 * {@code *}. Of several rules that fit two hosts the last one counts.
 *
 * @param from the sending end
 * @param to the receiving end
 * @param oneWay whether the rule applies in this direction only
 * @param link the network characteristics
 */
public record LinkRule(String from, String to, boolean oneWay, Link link) {
  /** Any host. */
  public static final String ANYWHERE = "*";

  /** Prefix of a zone name. */
  public static final String ZONE = "zone:";
}

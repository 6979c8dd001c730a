package dev.cascade.study.audit.result;

/**
 * An owner's decision to live with a finding.
 *
 * @param until the last day on which it holds, as {@code 2027-03-31}
 */
public record Acceptance(String reason, String until) {}

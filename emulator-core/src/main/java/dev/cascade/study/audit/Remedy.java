package dev.cascade.study.audit;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;

/**
 * A set of changes that ends a finding, also with fresh seeds, and makes no experiment worse.
 *
 * @param changes each in words
 * @param valuesText the changes as a values file
 * @param addedCores the cores that its replicas have or request beyond the original ones
 * @param failedShare share of all requests that fail from the start of a full trigger to the end of
 *     its run
 * @param failedShareBefore the same without the remedy
 * @param seeds the fresh seeds that confirmed it
 * @param experiments the number of experiments that it was checked against
 * @param remaining triggers of the same finding that it does not end, in words
 */
public record Remedy(
    List<String> changes,
    @JsonIgnore String valuesText,
    double addedCores,
    int addedReplicas,
    double failedShare,
    double failedShareBefore,
    List<Long> seeds,
    int experiments,
    List<String> remaining) {}

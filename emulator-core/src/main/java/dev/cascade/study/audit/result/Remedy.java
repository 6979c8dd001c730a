package dev.cascade.study.audit.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.cascade.study.audit.experiment.Trigger;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A set of changes that ends a finding, also with fresh seeds, and makes no experiment worse.
 *
 * @param changes each in words
 * @param valuesText the changes as a values file
 * @param settings the new values by their paths in the scenario, in the syntax of a file
 * @param harmedShares the share of the victims' requests that is harmed in each 5 s of a full
 *     trigger's run
 * @param harmedSharesBefore the same without the remedy
 * @param faults that full trigger
 * @param patch null unless the system was imported
 * @param addedCores the cores that its replicas have or request beyond the original ones
 * @param failedShare share of all requests that fail from the start of a full trigger to the end of
 *     its run
 * @param failedShareBefore the same without the remedy
 * @param seeds the fresh seeds that confirmed it
 * @param experiments the number of experiments that it was checked against
 * @param remaining triggers of the same finding that it does not end, in words
 * @param isFullSize whether it was run on the true system, and its shares are from there
 * @param messageLoss the largest rise in lost messages among its experiments; null if there is none
 */
@RecordBuilder
public record Remedy(
    List<String> changes,
    @JsonIgnore String valuesText,
    Map<String, String> settings,
    List<Double> harmedShares,
    List<Double> harmedSharesBefore,
    List<Trigger> faults,
    @Nullable RemedyPatch patch,
    double addedCores,
    int addedReplicas,
    double failedShare,
    double failedShareBefore,
    List<Long> seeds,
    int experiments,
    List<String> remaining,
    boolean isFullSize,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MessageLoss messageLoss) {}

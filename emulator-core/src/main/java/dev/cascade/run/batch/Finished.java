package dev.cascade.run.batch;

import dev.cascade.run.RunResult;

/**
 * A run of a batch that has ended without being stopped.
 *
 * @param variant the variant that was run
 * @param index the variant's place among those of the batch
 * @param seed the batch's seed for this run
 * @param result the result without its recording, see {@link RunResult#brief}
 * @param value what the batch's {@link Evaluation} made of the whole result
 */
public record Finished<T>(Variant variant, int index, long seed, RunResult result, T value) {}

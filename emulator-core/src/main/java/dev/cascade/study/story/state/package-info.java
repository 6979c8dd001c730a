/** Compares what a run of a story leaves in its stores with what a run without a fault does. */
@NullMarked
package dev.cascade.study.story.state;

import org.jspecify.annotations.NullMarked;

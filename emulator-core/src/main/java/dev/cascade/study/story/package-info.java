/**
 * Makes and judges the runs of a story: the idle system, a first run that lists the steps, and one
 * run for each point of {@code search.StoryPoints}.
 */
@NullMarked
package dev.cascade.study.story;

import org.jspecify.annotations.NullMarked;

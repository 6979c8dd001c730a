/**
 * Makes and judges the runs of a story, whatever program tells it.
 *
 * <ul>
 *   <li>In one run, {@code StoryWatch} joins writes to messages ({@code Traffic}), compares them
 *       with an idle system's {@code Rounds}, and gives them to {@code StepFilter} and {@code
 *       LateWork}.
 *   <li>{@code StorySearch} makes the runs without a fault, has {@code StoryPoints} list each fault
 *       at each step, and makes the run of a point.
 *   <li>{@code PointQueue} lets points share runs where {@code Proofs} allow that: as {@code
 *       EqualPoints}, in a {@code Chain}, or by a {@code QuickStart}.
 *   <li>{@code StoryLoop} goes through the points, and ends with a {@code StoryVerdict}.
 * </ul>
 */
@NullMarked
package dev.cascade.study.story;

import org.jspecify.annotations.NullMarked;

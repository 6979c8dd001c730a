/**
 * Decides what a fault search tries. Each strategy is one class, and {@link
 * dev.cascade.search.FaultLimits} alone says what is allowed. The strategies' chances are guesses:
 * they decide how soon a bug is found, never whether a run is valid.
 *
 * <ul>
 *   <li>Which runs: {@link dev.cascade.search.Planner} mixes independent runs and storms with those
 *       of {@code RarePatterns} and {@code CrashPointQueue}.
 *   <li>When in a run: {@link dev.cascade.search.FaultDraw} mixes uniform times with those of
 *       {@code CueLottery}, {@code EffectLottery} and {@code CrashPoints}.
 *   <li>Which fault: {@code FaultChoice} and {@code ActionChoice} follow a {@code FaultMix}, which
 *       is a {@code Swarm}, {@code Outages} or a {@code Storm}.
 * </ul>
 *
 * <p>{@code study.explore} makes these runs, judges them, and shrinks what they find.
 */
@NullMarked
package dev.cascade.search;

import org.jspecify.annotations.NullMarked;

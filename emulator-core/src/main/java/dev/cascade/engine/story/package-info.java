/**
 * A story as the engine sees it: its attempts, its own faults and its settling. The program that
 * tells the story only calls these verbs, and sleeps.
 */
@NullMarked
package dev.cascade.engine.story;

import org.jspecify.annotations.NullMarked;

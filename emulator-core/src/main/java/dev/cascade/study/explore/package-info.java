/** Searches seeds, faults and schedules for a failing run, and shrinks its scenario. */
@NullMarked
package dev.cascade.study.explore;

import org.jspecify.annotations.NullMarked;

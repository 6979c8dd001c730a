/**
 * A system as far as some files describe it, with the origin of each value, and the view through
 * which all readers open files.
 */
@NullMarked
package dev.cascade.importer.draft;

import org.jspecify.annotations.NullMarked;

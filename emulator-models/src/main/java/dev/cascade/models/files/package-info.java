/**
 * A host's file system: files that several processes read and write block by block, with advisory
 * locks and rename. Contents are ASCII text, one byte per character. Not modelled: the page cache
 * and its loss in a power cut (every block is on disk when its call returns), directories,
 * permissions, and full disks.
 */
@NullMarked
package dev.cascade.models.files;

import org.jspecify.annotations.NullMarked;
